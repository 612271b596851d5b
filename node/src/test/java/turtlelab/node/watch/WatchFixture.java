package turtlelab.node.watch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.state.Command;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.Storage;

/** A manually driven watch dispatcher over a real in-memory state, with recording clients. */
final class WatchFixture {
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Enough for all tests except the one that exhausts it. */
    static final long MAX_BYTES = 1 << 20;

    final ReplicatedState state = ReplicatedState.open(Storage.inMemory());
    final ManualNodeTime time = new ManualNodeTime();
    final WatchEventCounts events;
    final WatchDispatcher dispatcher;

    private long index;

    WatchFixture() {
        this(new WatchLimits(MAX_BYTES, 4 << 20, 2 << 20));
    }

    WatchFixture(WatchLimits limits) {
        this.events = new WatchEventCounts(limits);
        this.dispatcher = new WatchDispatcher(state.kv(), new ProgressTimer(time, INTERVAL), events, limits);
    }

    /** A client that records its responses while it is ready. */
    final class Client implements WatchClient {
        final WatchStream stream = new WatchStream(this, _ -> {}, events);
        final List<WatchStreamResponse> received = new ArrayList<>();
        int accepts = Integer.MAX_VALUE;
        int asked;

        @Override
        public boolean isReady() {
            return accepts > 0;
        }

        @Override
        public void send(WatchStreamResponse response) {
            accepts--;
            received.add(response);
        }

        @Override
        public void requestMore(int requests) {
            asked += requests;
        }

        void sends(WatchStreamRequest request) {
            stream.request(request);
            dispatcher.process(stream);
        }

        void accepts(int responses) {
            accepts = responses;
            dispatcher.process(stream);
        }

        void disconnects() {
            stream.closed();
            dispatcher.process(stream);
        }

        /** The events received for a watch, such as {@code PUT key=value@revision}. */
        List<String> events(long id) {
            var events = new ArrayList<String>();
            for (var response : received) {
                if (response instanceof WatchStreamResponse.Events(var of, var batch, var _) && of == id) {
                    batch.events()
                            .forEach(event -> events.add((event.isDeletion() ? "DELETE " : "PUT ")
                                    + event.kv().key().utf8()
                                    + "="
                                    + event.kv().value().utf8()
                                    + "@"
                                    + event.kv().modRevision()));
                }
            }
            return events;
        }
    }

    Client client() {
        return new Client();
    }

    static WatchStreamRequest.Create watch(String key, long start) {
        return new WatchStreamRequest.Create(
                KeyRange.single(Bytes.utf8(key)), start, 0, WatchStreamRequest.Options.ALL);
    }

    void put(String key, String value) {
        write(new Operation.Put(Bytes.utf8(key), Bytes.utf8(value), 0, false, false, false));
    }

    void write(Operation operation) {
        state.apply(new Command.Write(operation), ++index);
        state.publish(index);
    }

    /** Compacts without waiting for the dispatcher, as the installation of a snapshot does. */
    void compact(long revision) {
        state.kv().retainHistoryFrom(Long.MAX_VALUE);
        state.apply(new Command.Compact(revision), ++index);
        state.publish(index);
        while (state.isCompacting()) {
            state.publish(index);
        }
    }

    /** Runs the dispatcher until it is idle. */
    void run() {
        do {
            dispatcher.sendNewEvents();
            dispatcher.syncLagging();
            dispatcher.sendRequestedProgress();
            dispatcher.notifyProgress();
        } while (dispatcher.hasWork());
    }
}
