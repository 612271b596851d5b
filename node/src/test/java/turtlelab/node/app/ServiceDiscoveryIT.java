package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;

/** Tests turtled with a real etcd as its discovery service. */
@NeedsEtcd
@StartsCluster
class ServiceDiscoveryIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final String HOST = NETWORK.address(100);
    private static final String CLIENT = "http://" + HOST + ":2379";
    private static final String PEER = "http://" + HOST + ":2380";

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<TestNode> nodes = new ArrayList<>();
    private ServerProcess etcd;

    @BeforeEach
    void startTheService() throws Exception {
        etcd = ServerProcess.startEtcd(folder, "service", HOST, "--initial-cluster=service=" + PEER);
        etcd.awaitHealthy(CLIENT);
    }

    @AfterEach
    void stopAll() throws Exception {
        for (var node : nodes) {
            node.close();
        }
        if (etcd != null) {
            etcd.close();
        }
    }

    private void put(String key, String value) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(CLIENT + "/v2/keys" + key))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(BodyPublishers.ofString("value=" + value))
                .build();
        assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isLessThan(300);
    }

    private String token(String name, String size) throws IOException, InterruptedException {
        put("/disc/" + name + "/_config/size", size);
        return "--discovery=" + CLIENT + "/v2/keys/disc/" + name;
    }

    private TestNode node(int number) {
        var node = new TestNode(folder, NETWORK, number);
        nodes.add(node);
        return node;
    }

    @Test
    void threeNodesDiscoverEachOtherThroughARealEtcd() throws Exception {
        var token = token("three", "3");
        startTogether(3, token);
        assertThat(nodes.getFirst().put("colour", "red")).isTrue();
        assertThat(nodes.getLast().get("colour")).contains("red");

        assertThatThrownBy(() -> node(4).start("", token))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("failed to join discovery cluster (discovery: cluster is full)")
                .hasMessageContaining("please generate a new discovery token");

        nodes.getFirst().close();
        etcd.close();
        nodes.getFirst().start("", token); // it has started before, so discovery is skipped
    }

    private void startTogether(int size, String... flags) throws Exception {
        var starts = new ArrayList<Callable<TestNode>>();
        for (int i = 1; i <= size; i++) {
            var node = node(i);
            starts.add(() -> node.start("", flags));
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var started : threads.invokeAll(starts)) {
                started.get();
            }
        }
        nodes.forEach(TestNode::awaitHealth);
    }

    /** etcd 3.6's discovery protocol, using the keys of an older etcd. */
    @Test
    void v3DiscoveryWorksThroughARealEtcd() throws Exception {
        var keys = new RemoteKeySpace(new GatewayCluster(List.of(CLIENT), TestTimeouts.ofSeconds(30)));
        var flags = new String[] {"--discovery-endpoints=" + CLIENT, "--discovery-token=lab7"};
        assertThatThrownBy(() -> node(1).start("", flags))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("(discovery: size key not found)");
        nodes.clear();

        keys.put("/_etcd/registry/lab7/_config/size", "2", 0);
        startTogether(2, flags);
        assertThat(keys.under("/_etcd/registry/lab7/members/"))
                .extracting(RemoteKeySpace.Item::value)
                .containsExactlyInAnyOrder(
                        nodes.getFirst().entry(), nodes.getLast().entry());
        assertThatThrownBy(() -> node(3).start("", flags))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("(discovery: cluster is full)");
        assertThatThrownBy(() -> new TestNode(folder.resolve("wiped"), NETWORK, 1).start("", flags))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("has previously registered", "lab7");
    }

    @Test
    void aWipedNodeFailsAsAlreadyRegistered() throws Exception {
        var token = token("one", "1");
        node(1).start("", token);
        nodes.getFirst().close();
        var wiped = new TestNode(folder.resolve("other"), NETWORK, 1);
        assertThatThrownBy(() -> wiped.start("", token))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("member \"n1\" has previously registered with discovery service token")
                .hasMessageContaining("or use a new discovery token");
    }

    @Test
    void aDuplicateNameIsReported() throws Exception {
        var token = token("twice", "2");
        put("/disc/twice/abc", "n1=http://" + NETWORK.address(9) + ":2380");
        assertThatThrownBy(() -> node(1).start("", token))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("member with duplicated name has registered")
                .hasMessageContaining("please do not reuse the discovery token");
    }

    @Test
    void aTokenWithoutASizeIsRefused() throws Exception {
        var none = "--discovery=" + CLIENT + "/v2/keys/disc/none";
        assertThatThrownBy(() -> node(1).start("", none))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("failed to join discovery cluster (discovery: size key not");
    }
}
