package turtlelab.node.app.robustness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Closer;

/** Three processes, whose leader is killed (SIGKILL) or paused (SIGSTOP), and comes back. */
@Tag(LongTags.LOAD)
@StartsCluster
final class LeaderFailureIT {
    private static final int WATCHES = 1000;
    private static final int KEYS = 20;
    private static final int CLIENTS = 6;
    private static final int KILLS = ThoroughMode.times(1, 2);
    private static final int PUTS_PER_ROUND = 40;

    private static final int TTL_SECONDS = TestTimeouts.seconds(8);
    private static final Duration TTL = Duration.ofSeconds(TTL_SECONDS);

    /** The old leader is paused when the lease has less than this left, which is more than a stall takes. */
    private static final Duration LEFT_AT_THE_PAUSE = TestTimeouts.ofSeconds(5);

    private static final Duration LATE_FOR_THE_OLD_LEADER = LEFT_AT_THE_PAUSE.plusMillis(100);

    private static final String LEASED = "{\"key\":\"YQ==\"}";

    @TempDir
    private static Path directory;

    private static ProcessCluster cluster;
    private final Closer running = new Closer();

    @BeforeAll
    static void start() throws Exception {
        cluster = ProcessCluster.start(directory, 3);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @AfterEach
    void closeClients() throws Exception {
        running.close();
    }

    /**
     * A key's version counts its puts: a watch that received that many increasing revisions has
     * received each of them once and in order.
     */
    @Test
    void aThousandWatchesGetEveryEventOnceAndInOrderWhileLeadersAreKilled() throws Exception {
        var reader = client();
        var logs = watch();
        putToAll("begin");
        awaitAllEvents(reader, logs);
        for (int round = 0; round < KILLS; round++) {
            writeWhileTheLeaderIsKilled(round);
            awaitAllEvents(reader, logs);
        }
        putToAll("end");
        awaitAllEvents(reader, logs);
    }

    @Test
    void aLeaseKeepsItsFullTtlUnderTheNextLeaderWhenTheOldOneResumes() throws Exception {
        int old = cluster.leader();
        var other = cluster.nodes().get((old + 1) % 3);
        other.v3("/lease/grant", "{\"TTL\":" + TTL_SECONDS + ",\"ID\":7}");
        assertThat(other.v3("/kv/put", "{\"key\":\"YQ==\",\"lease\":7}")).contains("revision");
        eventually(
                "the lease has aged",
                () -> Json.read(other.v3("/lease/timetolive", "{\"ID\":7}")),
                it -> it.required("TTL").asLong() < LEFT_AT_THE_PAUSE.toSeconds());

        long paused = System.nanoTime();
        cluster.process(old).pause();
        assertIsThereUntil(paused + LATE_FOR_THE_OLD_LEADER.toNanos(), other);
        cluster.process(old).resume();

        // No other node leads before the pause, so from then on the lease has at least its full
        // TTL.
        assertIsThereUntil(paused + TTL.toNanos(), other);
        eventually("the leased key is gone", () -> other.v3("/kv/range", LEASED), it -> !it.contains("\"kvs\""));
        assertThat(other.v3("/lease/timetolive", "{\"ID\":7}")).contains("\"TTL\":\"-1\"");
        assertThat(cluster.nodes().get(old).v3("/kv/range", LEASED)).doesNotContain("\"kvs\"");
    }

    /** Every response before this time must contain the key; without a leader there is none. */
    private static void assertIsThereUntil(long moment, TestNode node) throws Exception {
        while (System.nanoTime() - moment < 0) {
            var answer = node.v3("/kv/range", LEASED);
            if (System.nanoTime() - moment < 0 && answer.contains("\"header\"")) {
                assertThat(answer).contains("\"kvs\"");
            }
            LockSupport.parkNanos(20_000_000);
        }
    }

    private List<WatchLog> watch() {
        var clients = new ArrayList<Client>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(client());
        }
        var logs = new ArrayList<WatchLog>();
        for (int i = 0; i < WATCHES; i++) {
            var listener = new WatchLog("k" + i % KEYS);
            logs.add(listener);
            var from = WatchOption.builder().withRevision(2).build();
            running.add(clients.get(i % CLIENTS).getWatchClient().watch(bytes(listener.key), from, listener));
        }
        return logs;
    }

    private static void putToAll(String value) throws Exception {
        for (int key = 0; key < KEYS; key++) {
            put("k" + key, value);
        }
    }

    private static void writeWhileTheLeaderIsKilled(int round) throws Exception {
        int leader = cluster.leader();
        for (int i = 0; i < PUTS_PER_ROUND; i++) {
            if (i == PUTS_PER_ROUND / 2) {
                cluster.kill(leader);
            }
            put("k" + i % KEYS, round + "-" + i);
        }
        cluster.restart(leader);
    }

    /** Retries until acknowledged, so a put with an unknown outcome may be applied twice. */
    private static void put(String key, String value) throws Exception {
        var json = "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64(key), base64(value));
        eventually("a member acknowledges the put", () -> {
            for (var node : cluster.alive()) {
                if (node.v3("/kv/put", json).contains("\"revision\"")) {
                    return true;
                }
            }
            return false;
        });
    }

    /**
     * Waits until every watch has received every event of its key once and in order. Also needed
     * before each kill: if jetcd is disconnected after the watch-created response but before it has
     * caught up, it resumes at that response's revision and skips what it missed.
     */
    private static void awaitAllEvents(Client reader, List<WatchLog> logs) throws Exception {
        var pairs = new ArrayList<KeyValue>();
        for (int key = 0; key < KEYS; key++) {
            var answer = reader.getKVClient().get(bytes("k" + key)).get(TestTimeouts.seconds(60), TimeUnit.SECONDS);
            pairs.add(answer.getKvs().getFirst());
        }
        for (int i = 0; i < WATCHES; i++) {
            var listener = logs.get(i);
            var pair = pairs.get(i % KEYS);
            eventually(
                    "watch %d has received all %d versions of %s".formatted(i, pair.getVersion(), listener.key),
                    listener.revisions::size,
                    it -> it >= pair.getVersion());
            assertThat(List.copyOf(listener.revisions))
                    .as(listener.key)
                    .hasSize((int) pair.getVersion())
                    .startsWith(pair.getCreateRevision())
                    .endsWith(pair.getModRevision())
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .isEqualTo(List.copyOf(logs.get(i % KEYS).revisions));
        }
    }

    private Client client() {
        var urls = cluster.nodes().stream()
                .map(node -> URI.create(node.clientUrl()))
                .toList();
        return running.add(Client.builder()
                .endpoints(urls)
                .loadBalancerPolicy("round_robin")
                .build());
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** A record of the events that one watch received. */
    private static final class WatchLog implements Watch.Listener {
        private final String key;
        private final Queue<Long> revisions = new ConcurrentLinkedQueue<>();

        WatchLog(String key) {
            this.key = key;
        }

        @Override
        public void onNext(WatchResponse response) {
            response.getEvents()
                    .forEach(event -> revisions.add(event.getKeyValue().getModRevision()));
        }

        /** jetcd reports every broken stream, and then reconnects by itself. */
        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
