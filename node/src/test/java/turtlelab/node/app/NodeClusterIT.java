package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.base.Closer;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.member.MemberService.Response;

/** Integration tests of full nodes over loopback. */
@StartsCluster
final class NodeClusterIT {
    @TempDir
    Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    @Test
    void aSingleNodeLeadsItselfAndItsFreshV2IndexIsThree() throws Exception {
        var node = start(1).getFirst();
        eventually(
                "the cluster version is decided",
                () -> node.node().replica().state().clusterVersion(),
                it -> it.equals("3.4.0"));
        assertThat(node.header("/v2/keys/", "X-Etcd-Index")).contains("3");
        assertThat(node.put("one", "uno")).isTrue();
        assertThat(node.get("one")).contains("\"uno\"");
    }

    @Test
    void aValueWrittenAtAnyOfThreeIsReadAtEvery() throws Exception {
        var nodes = start(3);
        for (var node : nodes) {
            assertThat(node.put(node.name(), "v-" + node.name())).isTrue();
        }
        for (var node : nodes) {
            assertThat(node.get("n1") + node.get("n2") + node.get("n3")).contains("v-n1", "v-n2", "v-n3");
        }
    }

    @Test
    void twoOfThreeGoOnAndTheThirdCatchesUpWhenItIsBack() throws Exception {
        var nodes = start(3);
        var leader = leader(nodes);
        var others = nodes.stream().filter(node -> node != leader).toList();
        leader.close();
        others.forEach(TestNode::awaitHealth);
        assertThat(others.getFirst().put("a", "while-away")).isTrue();
        leader.start("ignored=http://10.9.9.9:1");
        leader.awaitHealth();
        assertThat(leader.get("a")).contains("while-away");
    }

    @Test
    void aMemberTooFarBehindGetsASnapshot() throws Exception {
        var nodes = List.of(node(1), node(2), node(3));
        for (var node : nodes) {
            node.start(list(nodes), "--snapshot-count=20");
        }
        nodes.forEach(TestNode::awaitHealth);
        var late = nodes.getLast();
        late.close();
        nodes.getFirst().awaitHealth();
        for (int i = 0; i < 200; i++) {
            assertThat(nodes.getFirst().put("k" + i, "v" + i)).isTrue();
        }
        late.start(list(nodes), "--snapshot-count=20");
        late.awaitHealth();
        assertThat(late.get("k0") + late.get("k199")).contains("\"v0\"", "\"v199\"");
    }

    @Test
    void aMemberIsAddedJoinsAndIsRemovedForEver() throws Exception {
        var nodes = start(1);
        var first = nodes.getFirst();
        var second = running.add(new TestNode(directory, network, 2));
        var added = first.node().members().add(List.of(second.peerUrl()), false).join();
        assertThat(added).isInstanceOf(Response.Changed.class);
        // The response may arrive before Raft counts the new member.
        eventually("the first member has lost its quorum", () -> !first.healthy());

        second.start(first.entry() + "," + second.entry(), "--initial-cluster-state=existing");
        second.awaitHealth();
        assertThat(second.put("b", "at-the-second")).isTrue();
        assertThat(first.get("b")).contains("at-the-second");

        awaitAllNames(second);
        eventually("the member is removed", () -> removed(first, second));
        assertThat(second.node().shutdownReason().get(TestTimeouts.seconds(10), TimeUnit.SECONDS))
                .isEqualTo(ShutdownCause.Reason.REMOVED);
        second.close();
        second.start(first.entry());
        assertThat(second.node().shutdownReason().get(TestTimeouts.seconds(10), TimeUnit.SECONDS))
                .isEqualTo(ShutdownCause.Reason.REMOVED);
        assertThat(first.put("c", "alone")).isTrue();
    }

    @Test
    void aSecondUserOfADataDirIsRefused() throws Exception {
        var node = start(1).getFirst();
        assertThatThrownBy(() -> new TestNode(directory, network, 1).start(node.entry()))
                .isInstanceOf(DataDir.UnusableException.class);
    }

    @Test
    void aWipedMemberMayNotReuseItsIdentity() throws Exception {
        var nodes = start(3);
        var wiped = nodes.getLast();
        eventually(
                "all members have published their URLs",
                () -> nodes.getFirst().node().members().list().list(),
                it -> it.stream().allMatch(member -> !member.clientUrls().isEmpty()));
        wiped.close();
        wipe(wiped.directory());
        assertThatThrownBy(() -> wiped.start(list(nodes)))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("has already been bootstrapped");
    }

    @Test
    void aNodeWithAnotherTokenDoesNotJoinAndHarmsNobody() throws Exception {
        var nodes = List.of(node(1), node(2), node(3));
        nodes.get(0).start(list(nodes));
        nodes.get(1).start(list(nodes));
        nodes.get(2).start(list(nodes), "--initial-cluster-token=other");
        nodes.get(0).awaitHealth();
        nodes.get(1).awaitHealth();
        assertThat(nodes.get(0).put("a", "b")).isTrue();
        assertThat(nodes.get(2).healthy()).isFalse();
        assertThat(nodes.get(2).node().replica().clusterId())
                .isNotEqualTo(nodes.get(0).node().replica().clusterId());
    }

    @Test
    void randomBytesOnEitherPortStopNoNode() throws Exception {
        var node = start(1).getFirst();
        var random = new Random(17);
        for (int i = 0; i < 100; i++) {
            var bytes = new byte[1 + random.nextInt(3000)];
            random.nextBytes(bytes);
            try (var socket = new Socket(network.address(1), i % 2 == 0 ? 2379 : 2380)) {
                socket.getOutputStream().write(bytes);
            } catch (IOException _) {
                // Closed in the middle of the write, as expected.
            }
        }
        assertThat(node.put("still", "there")).isTrue();
        assertThat(node.node().shutdownReason()).isNotDone();
    }

    private static boolean removed(TestNode at, TestNode whom) {
        var members = at.node().members();
        return members.list().list().stream()
                        .filter(member -> member.peerUrls().contains(whom.peerUrl()))
                        .map(member -> members.remove(member.id()).join())
                        .anyMatch(Response.Changed.class::isInstance)
                || members.list().list().size() == 1;
    }

    private List<TestNode> start(int count) throws Exception {
        var nodes = IntStream.rangeClosed(1, count).mapToObj(i -> node(i)).toList();
        for (var node : nodes) {
            node.start(list(nodes));
        }
        nodes.forEach(TestNode::awaitHealth);
        nodes.forEach(NodeClusterIT::awaitAllNames);
        return nodes;
    }

    /** A member counts as started, for the guard on changes, once it has published its name. */
    private static void awaitAllNames(TestNode node) {
        eventually(
                node.name() + " knows all names",
                () -> node.node().members().list().list(),
                it -> it.stream().allMatch(member -> member.started()));
    }

    private TestNode node(int number) {
        return running.add(new TestNode(directory, network, number));
    }

    private static String list(List<TestNode> nodes) {
        return nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
    }

    private static TestNode leader(List<TestNode> nodes) {
        return nodes.stream()
                .filter(node -> {
                    var status = node.node().replica().status();
                    return status.leader().equals(status.self());
                })
                .findFirst()
                .orElseThrow();
    }

    private static void wipe(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
