package turtlelab.node.listener.http;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * A stream that discards a body which the route ignores, and responds with {@code Connection: close} if part of it has
 * not arrived yet.
 *
 * <p>Jetty closes a connection if a body is incomplete at the end of the response, but announces that only if the
 * headers are still unsent. A client that is not told sends its next request into the closed connection.
 */
final class UnreadBodyStream extends HttpStream.Wrapper {
    private volatile boolean isUnread = true;

    private UnreadBodyStream(HttpStream stream) {
        super(stream);
    }

    /** Wraps the stream of a request that has a body. */
    static void addTo(Request request) {
        if (request.getLength() > 0 || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING)) {
            request.addHttpStreamWrapper(UnreadBodyStream::new);
        }
    }

    @Override
    public Content.@Nullable Chunk read() {
        isUnread = false;
        return super.read();
    }

    @Override
    public void prepareResponse(HttpFields.Mutable headers) {
        if (isUnread && consumeAvailable() != null) {
            headers.put(HttpFields.CONNECTION_CLOSE);
        }
        super.prepareResponse(headers);
    }
}
