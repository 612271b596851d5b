package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;

/** Tests turtled as the discovery service for turtled and for real etcd nodes. */
@StartsCluster
class OwnDiscoveryServiceIT {
    private static final int SERVICE = 100;

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<TestNode> nodes = new ArrayList<>();
    private final List<ServerProcess> etcds = new ArrayList<>();
    private String token = "";

    @BeforeEach
    void startTheServiceAndMakeAToken() throws Exception {
        var service = node(SERVICE);
        service.start(service.entry());
        service.awaitHealth();
        token = get(service.clientUrl() + "/new?size=3");
        assertThat(token).startsWith(service.clientUrl() + "/");
    }

    @AfterEach
    void stopAll() throws Exception {
        etcds.forEach(ServerProcess::close);
        for (var node : nodes) {
            node.close();
        }
    }

    @Test
    void threeTurtledNodesFindEachOther() throws Exception {
        var three = IntStream.rangeClosed(1, 3).mapToObj(this::node).toList();
        var starts = three.stream()
                .map(node -> (Callable<TestNode>) () -> node.start("", flag()))
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var started : threads.invokeAll(starts)) {
                started.get();
            }
        }
        three.forEach(TestNode::awaitHealth);
        assertThat(three.getFirst().put("colour", "red")).isTrue();
        assertThat(three.getLast().get("colour")).contains("red");
    }

    @Test
    @NeedsEtcd
    void threeRealEtcdsFindEachOther() throws Exception {
        for (int i = 11; i <= 13; i++) {
            etcds.add(ServerProcess.startEtcd(folder, "e" + i, network.address(i), flag()));
        }
        for (int i = 11; i <= 13; i++) {
            etcds.get(i - 11).awaitHealthy(client(i));
        }
        assertThat(get(client(12) + "/v2/members")).contains(client(11), client(13));
    }

    private TestNode node(int number) {
        var node = new TestNode(folder, network, number);
        nodes.add(node);
        return node;
    }

    private String flag() {
        return "--discovery=" + token;
    }

    private String client(int number) {
        return "http://" + network.address(number) + ":2379";
    }

    private String get(String url) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url)).GET().build();
        return http.send(request, BodyHandlers.ofString()).body().strip();
    }
}
