package turtlelab.labctl.lab.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fixture.TestLabs;

/** Tests with seeded layouts that separate clusters are found, and that one never looks split. */
class ClusterSplitTest {

    private static final int SEEDS = 200;

    /** What separate clusters have in common, besides the snapshot. */
    enum Likeness {
        NOTHING,
        CLUSTER_ID,
        CLUSTER_ID_AND_TERM,
        ALL_IDS,
        NO_CLUSTER_ID_IS_TOLD
    }

    private final List<NodeReport> reports = new ArrayList<>();
    private final Map<NodeSpec, List<RemoteMember>> lists = new HashMap<>();

    private void report(NodeSpec node, long cluster, long id, long leader, long term, LongStream members) {
        reports.add(
                NodeReport.of(node, new NodeStatus(id, leader, term, 9, 9, 5, false, "3.5", false, false, cluster)));
        lists.put(
                node,
                members.mapToObj(it -> new RemoteMember(it, "m", List.of(), List.of(), false))
                        .toList());
    }

    private LabStatus status() {
        return new LabStatus(reports, ClusterSplit.find(reports, it -> lists.getOrDefault(it, List.of())));
    }

    @ParameterizedTest
    @EnumSource
    void separateClustersAreNeverHealthy(Likeness likeness) {
        for (int seed = 0; seed < SEEDS; seed++) {
            reports.clear();
            var random = new SplittableRandom(seed);
            var nodes = TestLabs.nodes(random.nextInt(2, 8));
            int number = 0;
            for (int from = 0; from < nodes.size(); number++) {
                int to = random.nextInt(from + 1, from == 0 ? nodes.size() : nodes.size() + 1);
                addCluster(nodes.subList(from, to), number, likeness, random);
                from = to;
            }
            var status = status();
            assertThat(status.allHealthy()).isTrue();
            assertThat(status.areHealthy(nodes)).as("seed %d", seed).isFalse();
            assertThat(status.split().orElseThrow().clusters()).hasSize(number);
        }
    }

    private void addCluster(List<NodeSpec> nodes, int number, Likeness likeness, SplittableRandom random) {
        long cluster = switch (likeness) {
            case NOTHING -> 1 + number;
            case NO_CLUSTER_ID_IS_TOLD -> 0;
            case CLUSTER_ID, CLUSTER_ID_AND_TERM, ALL_IDS -> 1;
        };
        long firstId = likeness == Likeness.ALL_IDS ? 1 : 1 + 10 * number;
        long term = likeness == Likeness.CLUSTER_ID_AND_TERM ? 2 : 2 + number;
        long leader = firstId + random.nextInt(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            report(nodes.get(i), cluster, firstId + i, leader, term, LongStream.range(firstId, firstId + nodes.size()));
        }
    }

    /** Terms differ, and the old leader's minority may have missed its own removal. */
    @Test
    void aDeposedLeaderWithItsMinorityIsNoSecondCluster() {
        for (int seed = 0; seed < SEEDS; seed++) {
            reports.clear();
            var random = new SplittableRandom(seed);
            var nodes = TestLabs.nodes(random.nextInt(3, 8));
            int size = nodes.size();
            int minority = random.nextInt(1, (size + 1) / 2);
            int removed = random.nextInt(minority + 1);
            for (int id = 1; id <= size; id++) {
                if (id <= minority) {
                    report(nodes.get(id - 1), 1, id, 1, 2, LongStream.rangeClosed(1, size));
                } else {
                    report(nodes.get(id - 1), 1, id, size, 3, LongStream.rangeClosed(1 + removed, size));
                }
            }
            assertThat(status().split()).as("seed %d", seed).isEmpty();
            assertThat(status().leader().orElseThrow().node()).isEqualTo(nodes.getLast());
        }
    }

    @Test
    void aCopiedDataDirectoryIsNamedWithoutASecondLeader() {
        var nodes = TestLabs.nodes(3);
        report(nodes.get(0), 1, 1, 1, 2, LongStream.of(1, 2, 3));
        report(nodes.get(1), 1, 2, 1, 2, LongStream.of(1, 2, 3));
        report(nodes.get(2), 1, 2, 0, 2, LongStream.of(1, 2, 3));
        assertThat(status().split().orElseThrow().cause()).startsWith("turtle2, turtle3 have the same member ID, 2");
    }

    @Test
    void theLargerClusterIsKeptWhateverItsTerm() {
        var nodes = TestLabs.nodes(3);
        report(nodes.get(0), 1, 1, 1, 9, LongStream.of(1));
        report(nodes.get(1), 1, 2, 3, 2, LongStream.of(1, 2, 3));
        report(nodes.get(2), 1, 3, 3, 2, LongStream.of(1, 2, 3));
        assertThat(status().leader().orElseThrow().node().name()).isEqualTo("turtle3");
        assertThat(status().split().orElseThrow().outsiders()).containsExactly(nodes.getFirst());
    }
}
