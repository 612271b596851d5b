package turtlelab.node.listener.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.http.HttpGenerator;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP generator that frames responses as Go's server does: each chunk is sent with its CRLF,
 * and HTTP/1.0 requests get HTTP/1.0 responses.
 *
 * <p>Jetty sends a chunk's CRLF before the next chunk. Python's urllib3 returns no chunk without
 * it, so it would see each stream event only when the next one arrives. This class appends the CRLF
 * to its own chunk and strips it from the next.
 */
final class GoFraming extends HttpGenerator {
    private static final byte[] LINE_END = {'\r', '\n'};
    private static final int MINOR_VERSION = "HTTP/1.".length();

    /** Jetty gives a request that it could not read the version 1.0; Go refuses it in HTTP/1.1. */
    private final BooleanSupplier isUnreadable;

    /** The coming write ends in the data of a chunk. */
    private boolean isLineEndDue;

    /** The last chunk has its line end, which Jetty does not know. */
    private boolean isLineEndSent;

    private GoFraming(BooleanSupplier isUnreadable) {
        this.isUnreadable = isUnreadable;
    }

    /**
     * A factory for connections with this framing; their end point must call {@link #completed}.
     */
    static final class Connections extends HttpConnectionFactory {
        Connections(HttpConfiguration http) {
            super(http);
        }

        @Override
        public Connection newConnection(Connector connector, EndPoint endPoint) {
            var connection = new HttpConnection(getHttpConfiguration(), connector, endPoint) {
                @Override
                protected HttpGenerator newHttpGenerator() {
                    return new GoFraming(() -> getParser().isTerminated());
                }
            };
            connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
            return configure(connection, connector, endPoint);
        }
    }

    /** Returns the buffers to write, with a CRLF appended if they end in a chunk. */
    static ByteBuffer[] completed(Connection connection, ByteBuffer... buffers) {
        return connection instanceof HttpConnection http && http.getGenerator() instanceof GoFraming framing
                ? framing.withLineEnd(buffers)
                : buffers;
    }

    private ByteBuffer[] withLineEnd(ByteBuffer... buffers) {
        if (!isLineEndDue) {
            return buffers;
        }
        isLineEndDue = false;
        isLineEndSent = true;
        var all = Arrays.copyOf(buffers, buffers.length + 1);
        all[buffers.length] = ByteBuffer.wrap(LINE_END);
        return all;
    }

    @Override
    public Result generateResponse(
            MetaData.@Nullable Response response,
            boolean headOnly,
            @Nullable ByteBuffer header,
            @Nullable ByteBuffer chunkSize,
            @Nullable ByteBuffer content,
            boolean last)
            throws IOException {
        boolean isHttp10 = isIdle() && response != null && response.getHttpVersion() == HttpVersion.HTTP_1_0;
        var next = super.generateResponse(response, headOnly, header, chunkSize, content, last);
        if (next != Result.FLUSH) {
            return next;
        }
        if (isHttp10 && header != null && !isUnreadable.getAsBoolean()) {
            header.put(header.position() + MINOR_VERSION, (byte) '0');
        }
        if (isLineEndSent && chunkSize != null) {
            chunkSize.position(chunkSize.position() + LINE_END.length);
            isLineEndSent = false;
        }
        isLineEndDue = isChunking() && !headOnly && BufferUtil.hasContent(content);
        return next;
    }

    @Override
    public void reset() {
        super.reset();
        isLineEndDue = false;
        isLineEndSent = false;
    }
}
