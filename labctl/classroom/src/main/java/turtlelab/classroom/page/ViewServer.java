package turtlelab.classroom.page;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import turtlelab.classroom.web.PageServer;
import turtlelab.classroom.web.WebSite;

/** An HTTP server for the live view of one lab and its actions. */
public final class ViewServer implements AutoCloseable {
    private final PageServer server;
    private final EventStreams streams;

    private ViewServer(PageServer server, EventStreams streams) {
        this.server = server;
        this.streams = streams;
    }

    /**
     * Starts listening; port 0 picks a free one.
     *
     * @throws IOException if it cannot listen; the message names the fix
     */
    public static ViewServer start(InetSocketAddress where, ViewBackend backend) throws IOException {
        return start(where, backend, PageServer.IDLE_TIMEOUT);
    }

    static ViewServer start(InetSocketAddress where, ViewBackend backend, Duration timeout) throws IOException {
        var server = PageServer.start(
                where, WebSite.of("page"), timeout, routes -> ViewBackend.register(routes, _ -> backend));
        return new ViewServer(server, backend.streams());
    }

    /** What a browser opens, with the token behind {@code #}. */
    public URI address() {
        return server.address();
    }

    /** The time since the last reader left; zero while one is connected. */
    public Duration idleTime() {
        return streams.idleTime();
    }

    @Override
    public void close() {
        server.close();
    }
}
