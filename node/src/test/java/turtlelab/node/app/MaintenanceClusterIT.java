package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.maintenance.DamagedState;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.Closer;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.member.MemberService.Response;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.mvcc.Operation;

/** Tests full nodes whose data is corrupt, or whose quorum is lost. */
@StartsCluster
final class MaintenanceClusterIT {
    private static final String CHECKED = "--experimental-corrupt-check-time=200ms";

    private static final String WRONG = "\"reason\":\"ALARM CORRUPT: the data of this member differ";

    @TempDir
    Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    @Test
    void aMemberWhoseDataWasDamagedIsFoundAndWritesAreRefused() throws Exception {
        var nodes = start(CHECKED);
        assertThat(put(nodes.getFirst(), "k")).isInstanceOf(ApplyResult.Kv.class);
        var second = nodes.get(1);
        var id = second.node().replica().self();
        eventually(
                "the member has revision 2",
                () -> second.node().replica().state().kv().revision(),
                it -> it == 2);
        second.close();
        DamagedState.damage(second.directory());
        assertThatThrownBy(() -> second.start(list(nodes), "--experimental-initial-corrupt-check=true"))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("found data inconsistency with peers");
        second.start(list(nodes), CHECKED);
        var alarm = new RaisedAlarm(id, Alarm.CORRUPT);
        for (var node : nodes) {
            eventually(
                    node.name() + " has the alarm",
                    () -> node.node().replica().state().alarms(),
                    it -> it.contains(alarm));
        }
        assertThat(nodes.getFirst().node().replica().state().alarms()).containsExactly(alarm);
        assertThat(put(nodes.getFirst(), "k")).isEqualTo(new ApplyResult.Refused(Rejection.CORRUPT));
        assertRefusesReads(second);

        second.close();
        second.start(list(nodes), CHECKED);
        eventually("the health check reports the corruption", () -> second.fetch("/health"), it -> it.contains(WRONG));
        assertRefusesReads(second);

        // As in etcd only after all members have been connected for some time.
        var members = nodes.getFirst().node().members();
        eventually("the member is removed", () -> members.remove(id).join(), it -> it instanceof Response.Changed);
        nodes.getFirst().awaitHealth();
        assertThat(put(nodes.getFirst(), "k")).isInstanceOf(ApplyResult.Kv.class);
    }

    /** Simulates on a running member what a badly timed crash could do. */
    @Test
    void aMemberThatHasAppliedAWriteTwiceIsFoundWhileItRuns() throws Exception {
        var nodes = start(CHECKED);
        assertThat(put(nodes.getFirst(), "k")).isInstanceOf(ApplyResult.Kv.class);
        var third = nodes.getLast().node().replica();
        eventually("the member has revision 2", () -> third.state().kv().revision(), it -> it == 2);
        var status = third.status();
        var again = CommandCodec.encode(new ProposalId(third.self(), 1), putting("k"));
        var position = new RaftEntry(status.appliedIndex(), status.term(), EntryKind.COMMAND, again);
        ((StateMachine) third).apply(position);
        // The first write may have been compared already, and an idle cluster compares no more.
        eventually(
                "another write is applied",
                () -> third.execute(putting("next")).join(),
                it -> it instanceof Outcome.Applied);
        eventually(
                "an alarm names the damaged member",
                () -> nodes.getFirst().node().replica().state().alarms(),
                it -> it.stream().anyMatch(alarm -> alarm.member().equals(third.self())));
        assertRefusesReads(nodes.getLast());
    }

    private static void assertRefusesReads(TestNode node) throws Exception {
        eventually("the health check reports the corruption", () -> node.fetch("/health"), it -> it.contains(WRONG));
        var read = "{\"key\":\"aw==\",\"serializable\":true}";
        assertThat(node.v3("/kv/range", read)).contains("etcdserver: corrupt cluster");
        assertThat(node.v3("/watch", "{\"create_request\":{\"key\":\"aw==\"}}"))
                .contains("etcdserver: corrupt cluster");
        assertThat(node.fetch("/v2/keys/")).contains("etcdserver: corrupt cluster");
        assertThat(node.fetch("/v2/members")).contains(node.name());
        assertThat(node.v3("/maintenance/alarm", "{}")).contains("\"alarm\":\"CORRUPT\"");
    }

    @Test
    void theLastOfThreeForcesANewClusterWithItsDataAndGrowsAgain() throws Exception {
        var nodes = start();
        assertThat(put(nodes.getFirst(), "k")).isInstanceOf(ApplyResult.Kv.class);
        var last = nodes.getLast();
        eventually(
                "the member has revision 2",
                () -> last.node().replica().state().kv().revision(),
                it -> it == 2);
        for (var node : nodes) {
            node.close();
        }
        last.start(list(nodes), "--force-new-cluster=true");
        last.awaitHealth();
        assertThat(last.node().members().list().list()).hasSize(1);
        assertThat(last.node().replica().state().kv().revision()).isEqualTo(2);
        assertThat(put(last, "k2")).isInstanceOf(ApplyResult.Kv.class);

        var fourth = running.add(new TestNode(directory, network, 4));
        var added = last.node().members().add(List.of(fourth.peerUrl()), false).join();
        assertThat(added).isInstanceOf(Response.Changed.class);
        fourth.start(last.entry() + "," + fourth.entry(), "--initial-cluster-state=existing");
        fourth.awaitHealth();
        eventually(
                "the member has revision 3",
                () -> fourth.node().replica().state().kv().revision(),
                it -> it == 3);
    }

    private static ApplyResult put(TestNode node, String key) {
        var outcome = node.node().replica().execute(putting(key)).join();
        return ((Outcome.Applied) outcome).result();
    }

    private static Command putting(String key) {
        var value = Bytes.utf8("value");
        return new Command.Write(new Operation.Put(Bytes.utf8(key), value, 0, false, false, false));
    }

    private List<TestNode> start(String... more) throws Exception {
        var nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(i -> running.add(new TestNode(directory, network, i)))
                .toList();
        for (var node : nodes) {
            node.start(list(nodes), more);
        }
        nodes.forEach(TestNode::awaitHealth);
        return nodes;
    }

    private static String list(List<TestNode> nodes) {
        return nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
    }
}
