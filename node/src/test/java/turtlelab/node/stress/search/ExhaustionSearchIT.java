package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;

/**
 * A search for legal requests that end a node. Each seed stores data, starts bursts of generated calls that all stay
 * connected, and overwrites and deletes the data under them. The process must live, answer or refuse every call,
 * release its memory, and start again after a kill. docs/internals/testing.md describes the options.
 */
@StartsCluster
final class ExhaustionSearchIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final int BURSTS = 10;

    /** Every third seed has one client for each call, which is cheap enough to try many more options. */
    private static final int SINGLE_CALLS = 80;

    /** The page cache, the newest log entries, accounts and leases remain after all clients and keys are gone. */
    private static final int RETAINED_MB = 22;

    private static final int PROGRESS_BYTES = 50_000_000;

    @TempDir
    private Path directory;

    private final List<BurstClients> connected = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();

    static LongStream seeds() {
        long first = Long.getLong("search.seed", 1);
        return LongStream.range(first, first + Long.getLong("search.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noLegalRequestEndsTheNode(long seed) throws Exception {
        System.out.println("searching with seed " + seed);
        // Neighbouring seeds of Random begin with nearly the same numbers.
        var random = new Random(new SplittableRandom(seed).nextLong());
        var node = new SearchedNode(directory, NETWORK);
        try (node) {
            node.awaitRevision();
            long emptyHeap = node.measureLiveHeap();
            applyLoad(node, random, seed % 3 == 2);
            // Half of all seeds are killed under load instead, so that the restart finds all the data.
            if (seed % 2 == 1) {
                assertMemoryIsReleased(node, emptyHeap);
            }
            long revision = node.awaitRevision();
            assertThat(node.log().lines().filter(it -> it.matches(".*(internal error|OutOfMemory).*")))
                    .isEmpty();
            node.close();
            steps.add("restart");
            try (var restarted = new SearchedNode(directory, NETWORK)) {
                assertThat(restarted.awaitRevision()).isGreaterThanOrEqualTo(revision);
            }
        } catch (AssertionError | Exception failure) {
            var log = node.log();
            throw new AssertionError(
                    "-Dsearch.seed=%d -Dsearch.seeds=1 failed: %s%n%s%nThe node's log ends with:%n%s"
                            .formatted(
                                    seed,
                                    failure.getMessage(),
                                    String.join("\n", steps),
                                    log.substring(Math.max(0, log.length() - 1_500))),
                    failure);
        } finally {
            connected.forEach(BurstClients::close);
        }
    }

    private void applyLoad(SearchedNode node, Random random, boolean isAlone) throws IOException {
        var data = DataShape.pick(random);
        steps.add("store " + data);
        node.store(data, data.keys());
        long revision = node.awaitRevision();
        int bursts = isAlone ? SINGLE_CALLS : BURSTS;
        for (int i = 1; i <= bursts; i++) {
            startBurst(node, Burst.generate(random, data, revision, isAlone));
            if (i == bursts * 7 / 10) {
                steps.add("overwrite some keys");
                node.store(data, 4 * data.keysPerTxn());
            } else if (i == bursts * 9 / 10) {
                steps.add("delete all keys");
                node.deleteAll();
            }
            node.awaitRevision();
        }
        for (var clients : connected) {
            assertThat(clients.errors().keySet())
                    .as("%s", clients.burst)
                    .allMatch(RefusalCheck::isDocumented, "documented");
        }
    }

    private void startBurst(SearchedNode node, Burst burst) throws IOException {
        steps.add(burst.toString());
        var clients = burst.transport() == Burst.Transport.GRPC
                ? new GrpcClients(burst, node.address())
                : new JsonClients(burst, node.address());
        connected.add(clients);
        // Gigabytes of responses take minutes on a busy machine, so the timeout applies to a standstill.
        while (clients.waiting() > 0) {
            long before = clients.receivedBytes();
            node.await(
                    "no client waits for a response",
                    clients::waiting,
                    it -> it == 0 || clients.receivedBytes() > before + PROGRESS_BYTES);
        }
        clients.errors().forEach((error, count) -> steps.add("    " + count + " x " + error));
        if (clients.haveEnded()) {
            clients.close();
        }
    }

    private void assertMemoryIsReleased(SearchedNode node, long emptyHeap) {
        steps.add("disconnect, and discard the data");
        connected.forEach(BurstClients::close);
        node.discardData();
        long limit = emptyHeap + RETAINED_MB;
        node.await("at most " + limit + " MiB are in use", node::measureLiveHeap, it -> it <= limit);
        node.await("the budgets are free", node::exchangeLargeMessages, it -> it > 7_000_000);
    }
}
