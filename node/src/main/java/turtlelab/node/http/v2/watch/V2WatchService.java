package turtlelab.node.http.v2.watch;

import io.javalin.http.Context;
import java.io.IOException;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.http.v2.wire.V2ResponseBudget;
import turtlelab.node.listener.http.DisconnectDetector;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2View;

/** A service that turns HTTP requests into v2 watches. */
public final class V2WatchService implements AutoCloseable {
    /** Jetty's objects take two thirds of this. The rest keeps watches from taking all connections. */
    private static final int WATCH_BYTES = 12 << 10;

    private final Replica replica;
    private final TimeSource time;
    private final V2ResponseBudget responses;
    private final V2WatchHub hub;
    private final OpenStreams streams;
    private final DisconnectDetector disconnects = DisconnectDetector.start();

    /** Subscribes to the replica's v2 events. */
    public V2WatchService(Replica replica, TimeSource time, V2ResponseBudget responses, OpenStreams streams) {
        this.streams = streams;
        this.responses = responses;
        this.replica = replica;
        this.time = time;
        this.hub = new V2WatchHub(() -> replica.state().v2());
        replica.onV2(hub);
    }

    /** Whether another watch would exceed the limit on open streams. */
    public boolean isFull() {
        return !streams.hasRoomFor(WATCH_BYTES);
    }

    /** The watcher registry, for statistics. */
    public V2WatchHub hub() {
        return hub;
    }

    /**
     * Streams events to the client. The history must still contain the start index.
     *
     * @param view the tree as the caller saw it
     */
    public void start(Context ctx, V2View view, V2Watcher.Options options) throws IOException {
        ctx.header("Content-Type", "application/json");
        V2Replies.indexHeaders(ctx::header, replica, view.index());
        ctx.status(200);
        var poll = LongPoll.begin(ctx, time, responses);
        ctx.future(() -> {
            streams.reserve(WATCH_BYTES);
            var watcher = hub.open(options, poll);
            var registration = disconnects.watch(poll.connection(), watcher::end);
            return poll.whenEnded().thenRun(() -> {
                streams.release(WATCH_BYTES);
                registration.close();
            });
        });
    }

    @Override
    public void close() {
        hub.close();
        disconnects.close();
    }
}
