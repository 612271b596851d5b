package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.state.MemberTable.MemberInfo;

/** Tests nodes that join in one step: member add, start, catch-up, promotion. */
@StartsCluster
class ElasticNodeIT {
    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private final List<TestNode> nodes = new ArrayList<>();

    @AfterEach
    void stopAll() throws Exception {
        for (var node : nodes) {
            node.close();
        }
    }

    private TestNode node(int number) {
        var node = new TestNode(folder, network, number);
        nodes.add(node);
        return node;
    }

    private void bootstrap() throws Exception {
        var list = new TestNode(folder, network, 1).entry();
        node(1).start(list);
        nodes.getFirst().awaitHealth();
        nodes.getFirst().put("colour", "red");
    }

    private List<MemberInfo> voters() {
        return nodes.getFirst().node().members().list().list().stream()
                .filter(member -> member.started() && !member.learner())
                .toList();
    }

    @Test
    void aNewNodeJoinsAsALearnerAndIsPromoted() throws Exception {
        bootstrap();
        var seeds = "--seeds=http://" + network.address(1) + ":2379";
        var begin = System.nanoTime();
        node(2).start("", seeds, "--join-strategy=add");
        eventually("the new node is a voter", this::voters, it -> it.size() == 2);
        System.out.printf("joined in %d ms%n", (System.nanoTime() - begin) / 1_000_000);
        assertThat(nodes.getLast().get("colour")).contains("red");
        eventually("the metrics of the first node show an active peer", this::seesTheOther);

        nodes.getLast().close();
        nodes.getLast().start("", seeds, "--join-strategy=add"); // comes back with its data
        nodes.getLast().awaitHealth();

        assertThatThrownBy(() -> node(3).start("", seeds, "--join-strategy=add", "--cluster-size=2"))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("cluster join failed: cluster is already full with 2 members: raise");
        assertThatThrownBy(() -> node(4).start("", seeds, "--join-strategy=prepare"))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("no member entry is prepared for http://" + network.address(4) + ":2380");
        assertThat(voters()).hasSize(2);
    }

    /** What the first node's metrics say of its connection. */
    private boolean seesTheOther() {
        var cluster = new GatewayCluster(List.of("http://" + network.address(1) + ":2379"), TestTimeouts.ofSeconds(30));
        var other = nodes.getLast().node().replica().self().value();
        return cluster.activePeers().getOrDefault(other, false);
    }

    /** Whatever the flags say: it has its identity, so discovery need not be reachable. */
    @Test
    void aNodeWithDataQueriesNeitherDnsNorAService() throws Exception {
        bootstrap();
        for (var flag : List.of(
                "--discovery-srv=nowhere.invalid",
                "--discovery=http://" + network.address(9) + ":1/v2/keys/disc/none")) {
            nodes.getFirst().close();
            nodes.getFirst().start("", flag);
            nodes.getFirst().awaitHealth();
            assertThat(nodes.getFirst().get("colour")).contains("red");
        }
    }

    @Test
    void seedsFailWithoutARunningCluster() {
        assertThatThrownBy(() ->
                        node(1).start("", "--seeds=http://" + network.address(9) + ":2379", "--join-strategy=replace"))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("cluster join failed: Cluster is down. A new node cannot join now.")
                .hasMessageContaining("seeds http://" + network.address(9) + ":2379");
    }

    @Test
    void aStrategyNeedsADiscoverySource() {
        assertThatThrownBy(() -> node(1).config("", "--join-strategy=add"))
                .hasMessageContaining("--join-strategy needs --discovery");
        assertThatThrownBy(() -> node(1).config("", "--join-strategy=x", "--seeds=http://127.0.0.1:1"))
                .hasMessage("invalid join strategy \"x\": use prepare, add, replace or prune");
    }
}
