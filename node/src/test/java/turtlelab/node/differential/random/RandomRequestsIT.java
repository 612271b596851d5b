package turtlelab.node.differential.random;

import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.base.Closer;
import turtlelab.node.differential.OracleServer;

/**
 * A node and a real etcd answer random sequences of requests alike. A sequence on which they differ
 * is shrunk and shown. {@code -Drandom.first=N -Drandom.seeds=N} plays others.
 */
@NeedsEtcd
class RandomRequestsIT {
    private static final long FIRST = Long.getLong("random.first", 1);
    private static final long SEEDS = Long.getLong("random.seeds", ThoroughMode.times(2, 12));
    private static final Duration SHRINK_TIMEOUT = Duration.ofMinutes(2);

    /** Makes a single member elect itself sooner. */
    private static final String[] QUICK = {"--heartbeat-interval=20", "--election-timeout=200"};

    private static final Closer OPENED = new Closer();
    private static ServerPair pair;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        var etcd = OPENED.add(OracleServer.startEtcd(Files.createDirectory(folder.resolve("e")), QUICK));
        var node = OPENED.add(OracleServer.startNode(folder, QUICK));
        pair = new ServerPair(OPENED.add(new ComparedServer(etcd)), OPENED.add(new ComparedServer(node)));
    }

    @AfterAll
    static void stop() throws Exception {
        OPENED.close();
    }

    @Test
    void keysTransactionsLeasesAndWatchesOfV3AreAnsweredAlike() throws Exception {
        compare(SequenceGenerator::v3);
    }

    @Test
    void keysAndWatchesOfV2AreAnsweredAlike() throws Exception {
        compare(SequenceGenerator::v2);
    }

    private static void compare(LongFunction<List<RandomRequest>> sequences) throws Exception {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            var sequence = sequences.apply(seed);
            var whole = pair.run(sequence);
            if (whole.differs()) {
                var least = pair.run(shrunk(sequence.subList(0, whole.played())));
                fail(
                        "etcd and turtled differ; again with -Drandom.first=%d -Drandom.seeds=1%n%s",
                        seed, (least.differs() ? least : whole).text());
            }
        }
    }

    private static List<RandomRequest> shrunk(List<RandomRequest> failing) {
        long deadline = System.nanoTime() + SHRINK_TIMEOUT.toNanos();
        return new SequenceShrinker(less -> System.nanoTime() < deadline && differs(less)).shrink(failing);
    }

    private static boolean differs(List<RandomRequest> sequence) {
        try {
            return pair.run(sequence).differs();
        } catch (Exception e) {
            throw new IllegalStateException("a server failed at " + sequence, e);
        }
    }
}
