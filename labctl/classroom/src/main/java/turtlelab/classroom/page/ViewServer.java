package turtlelab.classroom.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;
import turtlelab.classroom.action.ActionExecutor;
import turtlelab.classroom.journal.EventFeed;
import turtlelab.classroom.journal.RunRecording;
import turtlelab.classroom.web.PageServer;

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
    public static ViewServer start(
            InetSocketAddress where,
            EventFeed feed,
            ActionExecutor executor,
            Supplier<Path> recording)
            throws IOException {
        return start(
                where,
                new EventStreams(feed, InstantSource.system()),
                executor,
                recording,
                PageServer.IDLE_TIMEOUT);
    }

    static ViewServer start(
            InetSocketAddress where,
            EventStreams streams,
            ActionExecutor executor,
            Supplier<Path> recording,
            Duration timeout)
            throws IOException {
        var actions = new ActionEndpoint(executor);
        var server =
                PageServer.start(
                        where,
                        "page",
                        timeout,
                        routes -> {
                            routes.read("/events", streams::serve);
                            routes.read(
                                    "/replay",
                                    http ->
                                            http.contentType("application/octet-stream")
                                                    .result(
                                                            ReplayPage.render(
                                                                            RunRecording.read(
                                                                                    recording
                                                                                            .get()))
                                                                    .getBytes(UTF_8)));
                            routes.change("/what-if", actions::preview);
                            routes.change("/do", actions::perform);
                        });
        return new ViewServer(server, streams);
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
