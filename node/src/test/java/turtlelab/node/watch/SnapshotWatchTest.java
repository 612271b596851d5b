package turtlelab.node.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.ReplicaSettings;
import turtlelab.node.replica.ThrowingHandler;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.Storage;

/**
 * Tests of watches on a follower that installs a leader's snapshot: they receive their missing
 * events from it. Entry {@code i} puts revision {@code i + 1}.
 */
class SnapshotWatchTest {
    private static final MemberId SELF = new MemberId(1);
    private static final Duration NEVER = Duration.ofDays(1);

    @TempDir
    private Path folder;

    private final Reader reader = new Reader();
    private LocalReplica leader;
    private LocalReplica follower;
    private WatchHub watchHub;
    private WatchStream stream;

    @BeforeEach
    void open() throws Exception {
        leader = replica("leader");
        follower = replica("follower");
        watchHub = WatchHub.start(follower, TimeSource.SYSTEM, NEVER, new ThrowingHandler());
        stream = watchHub.open(reader);
        for (long index = 1; index <= 10; index++) {
            put(leader, index);
            put(follower, index);
        }
    }

    @AfterEach
    void close() throws Exception {
        watchHub.close();
        follower.close();
        leader.close();
    }

    @Test
    void eventsFromASnapshotArriveOnceAndInOrder() throws Exception {
        ask(WatchFixture.watch("k", 0));
        ask(WatchFixture.watch("k", 3));
        ask(WatchFixture.watch("k", 251));
        putAtLeader(11, 300);
        install();
        put(follower, 301);
        put(follower, 302);
        eventually("watch 0 has its events", () -> reader.revisions(0).size(), it -> it >= 292);
        eventually("watch 1 has its events", () -> reader.revisions(1).size(), it -> it >= 301);
        eventually("watch 2 has its events", () -> reader.revisions(2).size(), it -> it >= 53);
        assertThat(reader.revisions(0)).isEqualTo(fromTo(12, 303));
        assertThat(reader.revisions(1)).isEqualTo(fromTo(3, 303));
        assertThat(reader.revisions(2)).isEqualTo(fromTo(251, 303));
    }

    @Test
    void aWatchBehindTheSnapshotsCompactionIsCanceled() throws Exception {
        ask(WatchFixture.watch("k", 0));
        ask(WatchFixture.watch("k", 250));
        putAtLeader(11, 298);
        leader.apply(entry(299, new Command.Compact(200)));
        leader.endOfBatch();
        install();
        put(follower, 300);
        eventually(
                "watch 0 is canceled as compacted",
                () -> reader.received,
                it -> it.contains(new WatchStreamResponse.Compacted(0, 200)));
        eventually("watch 1 has its events", () -> reader.revisions(1).size(), it -> it >= 51);
        assertThat(reader.revisions(0)).isEmpty();
        assertThat(reader.revisions(1)).isEqualTo(fromTo(250, 300));
        assertThat(reader.received).doesNotContain(new WatchStreamResponse.Compacted(1, 200));
    }

    @Test
    void aSlowReaderContinuesFromTheSnapshot() throws Exception {
        ask(WatchFixture.watch("k", 0));
        reader.takes = false;
        for (long index = 11; index <= 20; index++) {
            put(leader, index);
            put(follower, index);
        }
        putAtLeader(21, 6000);
        install();
        eventually("the watch counts as slow", () -> watchHub.stats().slow(), it -> it == 1);
        reader.takes = true;
        stream.ready();
        eventually("watch 0 has its events", () -> reader.revisions(0).size(), it -> it >= 5990);
        assertThat(reader.revisions(0)).isEqualTo(fromTo(12, 6001));
    }

    private void ask(WatchStreamRequest.Create watch) {
        int answers = reader.received.size();
        stream.request(watch);
        eventually("the watch is created", reader.received::size, it -> it > answers);
    }

    private void putAtLeader(long from, long to) {
        for (long index = from; index <= to; index++) {
            put(leader, index);
        }
    }

    private static void put(LocalReplica replica, long index) {
        var put = new Operation.Put(Bytes.utf8("k"), Bytes.utf8("x".repeat(200)), 0, false, false, false);
        replica.apply(entry(index, new Command.Write(put)));
        replica.endOfBatch();
    }

    private static RaftEntry entry(long index, Command command) {
        var data = CommandCodec.encode(new ProposalId(SELF, index), command);
        return new RaftEntry(index, 1, EntryKind.COMMAND, data);
    }

    private void install() throws IOException {
        try (var image = leader.capture();
                var writer = follower.receive(image.metadata())) {
            var piece = ByteBuffer.allocate(5000);
            while (image.read(piece) >= 0) {
                writer.write(piece.flip());
                piece.clear();
            }
            writer.seal();
            writer.install();
        }
    }

    private LocalReplica replica(String name) throws IOException {
        var settings = new ReplicaSettings(
                SELF, new ClusterId(7), Duration.ofSeconds(1), -1, TimeSource.SYSTEM, new ThrowingHandler());
        return LocalReplica.open(settings, Storage.open(folder.resolve(name)));
    }

    private static List<Long> fromTo(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    /** A client that records its responses. */
    private static final class Reader implements WatchClient {
        private final List<WatchStreamResponse> received = new CopyOnWriteArrayList<>();
        private volatile boolean takes = true;

        @Override
        public boolean isReady() {
            return takes;
        }

        @Override
        public void send(WatchStreamResponse response) {
            received.add(response);
        }

        @Override
        public void requestMore(int requests) {}

        List<Long> revisions(long id) {
            var revisions = new ArrayList<Long>();
            for (var response : received) {
                if (response instanceof WatchStreamResponse.Events(var of, var batch, var _) && of == id) {
                    batch.events().forEach(event -> revisions.add(event.kv().modRevision()));
                }
            }
            return revisions;
        }
    }
}
