package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.node.stress.search.RequestGenerator.pick;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.MemberAddRequest;
import turtlelab.api.StatusRequest;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

/**
 * A search for legal requests that end a node with a heap of 96 MB, or keep it from serving others. Each seed stores
 * data, starts bursts of generated calls that all stay connected, and overwrites, deletes and compacts the data under
 * them. The v3 requests are generated from the schema, so a new call or option needs no change here. Half of the bursts
 * use a Unix socket, whose buffers are as small as those of a real network. A seed passes if:
 *
 * <ul>
 *   <li>the node stays alive, releases its memory, and starts again after a kill;
 *   <li>it answers each request, or refuses it with a documented error;
 *   <li>it serves a {@link Bystander} and {@link PatientClients}, unless one of its documented limits is reached;
 *   <li>no refusal follows an applied write, and no watcher misses an event without being canceled.
 * </ul>
 *
 * <p>{@code -Dsearch.seed=N -Dsearch.seeds=N} choose the seeds, which repeat the requests but not their timing. {@code
 * -Dsearch.heap=256m} sets another heap, and {@code -Dsearch.program=PATH} tests the launcher of another release. All
 * clients use the leader, and v2 requests have no authentication.
 */
@Tag(LongTags.SEARCH)
@StartsCluster
final class ExhaustionSearchIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final int BURSTS = 10;
    private static final int SINGLE_CALLS = 80;

    /** This seed has TTLs that run out during a pause, slow v2 watchers and chunked requests. */
    private static final long DEFAULT_SEED = 7;

    /** The page cache, the newest log entries, the v2 history, accounts and leases remain after all keys are gone. */
    private static final int RETAINED_MB = 28;

    @TempDir
    private Path directory;

    private final List<SearchedNode> nodes = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();

    static LongStream seeds() {
        long first = Long.getLong("search.seed", DEFAULT_SEED);
        return LongStream.range(first, first + Long.getLong("search.seeds", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noLegalRequestEndsTheNode(long seed) {
        // Neighbouring seeds of Random begin with nearly the same numbers.
        var random = new Random(new SplittableRandom(seed).nextLong());
        var plan = SearchPlan.generate(random, seed % 3 == 2);
        addStep("seed " + seed + ": " + plan);
        long buffers = ClientConnector.unreleasedBuffers();
        try {
            // Half of all seeds are killed under load, so that the restart finds all the data.
            search(plan, random, seed % 2 == 0);
            assertThat(ClientConnector.unreleasedBuffers() - buffers)
                    .as("the buffers that the clients have leaked")
                    .isZero();
        } catch (AssertionError | Exception failure) {
            addStep("FAILED: " + failure.getMessage()); // Maven reports failures only after the last seed
            for (var node : nodes) {
                var log = node.log();
                steps.add("A node's log ends with:\n" + log.substring(Math.max(0, log.length() - 1_500)));
            }
            throw new AssertionError(
                    "-Dsearch.seed=%d -Dsearch.seeds=1 failed: %s%n%s"
                            .formatted(seed, failure.getMessage(), String.join("\n", steps)),
                    failure);
        } finally {
            nodes.forEach(SearchedNode::close);
        }
    }

    private void addStep(String step) {
        steps.add(step);
        LoggerFactory.getLogger(ExhaustionSearchIT.class).info(step);
    }

    private void search(SearchPlan plan, Random random, boolean isKilledUnderLoad) throws Exception {
        var address = new TestNode(directory, NETWORK, 1);
        var flags = new ArrayList<>(address.flags(address.entry()));
        if (plan.follower() == SearchPlan.Follower.NEW) {
            flags.add("--snapshot-count=10");
        }
        var node = new SearchedNode(address, plan.isSecured(), flags);
        nodes.add(node);
        var v3 = new V3Client(node);
        try (var v2 = new V2Client(node);
                var bursts = new BurstRunner(node, v2, this::addStep)) {
            v3.awaitRevision();
            long emptyHeap = isKilledUnderLoad ? 0 : node.measureLiveHeap();
            prepare(new StoredData(plan, v3, v2), new PatientClients(v3, bursts));
            applyLoad(plan, random, v3, bursts, new Bystander(v3, v2, random.nextBoolean()));
            if (!isKilledUnderLoad) {
                addStep("disconnect, and discard the data");
                bursts.disconnect();
                assertMemoryIsReleased(v3, v2, emptyHeap + RETAINED_MB);
            }
            long revision = v3.awaitRevision();
            for (var member : nodes) {
                member.assertAlive();
                assertThat(member.log().lines().filter(it -> it.matches(".*(internal error|OutOfMemory).*")))
                        .isEmpty();
            }
            addStep("restart");
            node.restart();
            assertThat(v3.awaitRevision()).isGreaterThanOrEqualTo(revision);
        }
    }

    private void prepare(StoredData data, PatientClients patients) throws Exception {
        if (data.plan().isSecured()) {
            nodes.getFirst().enableAuthentication();
        }
        if (data.plan().follower() == SearchPlan.Follower.PAUSED) {
            addFollower();
            awaitFollower();
        }
        addStep("store the data");
        patients.storeKeys();
        data.store();
        if (data.plan().follower() == SearchPlan.Follower.PAUSED) {
            nodes.getLast().process().pause();
        }
        if (data.plan().expiry() != SearchPlan.Expiry.NONE) {
            addStep("let TTLs and leases expire together");
            data.expireTogether();
        }
    }

    private void applyLoad(SearchPlan plan, Random random, V3Client v3, BurstRunner bursts, Bystander bystander)
            throws Exception {
        long revision = v3.awaitRevision();
        int count = plan.isAlone() ? SINGLE_CALLS : BURSTS;
        for (int i = 1; i <= count; i++) {
            bursts.start(Burst.generate(random, plan, revision));
            if (i == count / 2 && plan.follower() == SearchPlan.Follower.PAUSED) {
                addStep("resume the follower");
                nodes.getLast().process().resume();
            } else if (i == count / 2 && plan.follower() == SearchPlan.Follower.NEW) {
                addFollower();
            } else if (i == count * 7 / 10) {
                addStep("overwrite some keys");
                v3.store(plan.data(), 4 * plan.data().keysPerTxn());
            } else if (i == count * 8 / 10) {
                addStep("serve patient clients");
                new PatientClients(v3, bursts).assertServed(pick(random, List.of(Burst.Transport.values())));
            } else if (i == count * 9 / 10) {
                addStep("delete all keys, put some, and compact");
                v3.deleteAll();
                v3.store(plan.data(), 1);
                v3.compact();
            }
            bystander.assertServed();
        }
        bursts.assertErrorsAreDocumented();
        if (plan.follower() != SearchPlan.Follower.NONE) {
            awaitFollower();
        }
    }

    /** The follower is a learner, so that the first node keeps its quorum without it. */
    private void addFollower() {
        addStep("add a follower");
        var address = new TestNode(directory, NETWORK, 2);
        var _ = ClusterGrpc.newBlockingStub(nodes.getFirst().channel())
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(address.peerUrl())
                        .setIsLearner(true)
                        .build());
        var flags = new ArrayList<>(address.flags(new TestNode(directory, NETWORK, 1).entry() + "," + address.entry()));
        flags.add("--initial-cluster-state=existing");
        nodes.add(new SearchedNode(address, false, flags));
    }

    private void awaitFollower() {
        long index = MaintenanceGrpc.newBlockingStub(nodes.getFirst().channel())
                .status(StatusRequest.getDefaultInstance())
                .getRaftAppliedIndex();
        nodes.getLast().await("the follower has caught up", nodes.getLast()::appliedIndex, it -> it >= index);
    }

    private static void assertMemoryIsReleased(V3Client v3, V2Client v2, long limit) {
        var node = v3.node();
        node.await("the v2 keys are deleted", () -> v2.deleteTree(V2Shape.DIRECTORY), it -> it.matches("|100"));
        v3.discardData();
        node.await("at most " + limit + " MiB are in use", node::measureLiveHeap, it -> it <= limit);
        node.await("the budgets are free", v3::exchangeLargeMessages, it -> it > 7_000_000);
    }
}
