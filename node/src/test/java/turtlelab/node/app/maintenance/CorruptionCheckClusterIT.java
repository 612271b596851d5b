package turtlelab.node.app.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.Closer;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.v2.V2Command;

/** Tests that intact members are never reported as corrupt, whatever happens during the checks. */
@StartsCluster
final class CorruptionCheckClusterIT {
    private static final String FREQUENT_CHECKS = "--experimental-corrupt-check-time=20ms";
    private static final String SHORT_LOG = "--snapshot-count=50";
    private static final int ROUNDS = 3;
    private static final int WRITES = 120;

    @TempDir
    Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    @Test
    void writesCompactionsRestartsAndSnapshotsRaiseNoAlarm() throws Exception {
        var nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(i -> running.add(new TestNode(directory, network, i)))
                .toList();
        var list = nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
        for (var node : nodes) {
            node.start(list, FREQUENT_CHECKS, SHORT_LOG);
        }
        nodes.forEach(TestNode::awaitHealth);
        for (int round = 0; round < ROUNDS; round++) {
            var away = nodes.get(round % nodes.size());
            var busy = nodes.get((round + 1) % nodes.size());
            away.close();
            busy.awaitHealth();
            write(busy, round);
            away.start(list, FREQUENT_CHECKS, SHORT_LOG);
            write(busy, round);
            nodes.forEach(TestNode::awaitHealth);
        }
        assertThat(nodes)
                .allMatch(node -> node.node().replica().state().alarms().isEmpty());
    }

    private static void write(TestNode node, int round) {
        var replica = node.node().replica();
        var lease = replica.state().kv().revision() + 1;
        var _ = replica.execute(new Command.GrantLease(lease, 1 + round % 2)).join();
        for (int i = 0; i < WRITES; i++) {
            commands(i, lease)
                    .forEach(command -> assertApplied(replica.execute(command).join()));
        }
        var compaction = new Command.Compact(replica.state().kv().revision() - WRITES / 2);
        assertApplied(replica.execute(compaction).join());
    }

    private static List<Command> commands(int i, long lease) {
        var key = Bytes.utf8("k" + i % 17);
        var soon = System.currentTimeMillis() + 500;
        var content = new V2Command.Content("v" + i, false, i % 5 == 0 ? soon : 0, false);
        Operation change = i % 9 == 0
                ? new Operation.Delete(KeyRange.single(key), false)
                : new Operation.Put(key, Bytes.utf8("v" + i), 0, false, false, false);
        var leased = new Operation.Put(Bytes.utf8("l" + i), key, lease, false, false, false);
        return List.of(
                new Command.Write(change),
                new Command.Write(leased),
                new Command.V2(new V2Command.Set("/d/" + i % 13, content)));
    }

    private static void assertApplied(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
    }
}
