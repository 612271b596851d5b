package turtlelab.drivers.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;

/** Tests of containers whose network the host cannot reach, with a fake podman. */
@UsesFixedAddresses
class PublishedPortsIT {

    private static final NodeSpec A = new NodeSpec("node-a", "127.0.10.11", "10.10.200.11");
    private static final NodeSpec B = new NodeSpec("node-b", "127.0.10.12", "10.10.200.12");
    private static final String ROOTLESS_DOCKER = "Debian|6.1.0|[name=seccomp name=rootless]";

    @TempDir
    Path bin;

    @TempDir
    Path folder;

    @BeforeEach
    void installFake() throws IOException {
        FakeContainerCli.install(bin, "podman");
    }

    private DockerDriver open() {
        return new DockerDriver(folder.resolve(".lab"), Map.of("PATH", bin.toString()));
    }

    private void dockerIs(String info) throws IOException {
        Files.writeString(bin.resolve("docker-info"), info + "\n");
    }

    /** Returns the command that created the container. */
    private String start(NodeSpec node, int client, int peer) throws IOException {
        open().create(List.of(node), _ -> {});
        Files.writeString(open().location(node).conf().onHost(), """
                ETCD_LISTEN_PEER_URLS="http://%1$s:%3$d"
                ETCD_LISTEN_CLIENT_URLS="http://%1$s:%2$d,http://localhost:%2$d"
                """.formatted(node.vm(), client, peer));
        open().launch(node, ShellCommand.of("turtled"));
        return Files.readAllLines(bin.resolve("calls")).stream()
                .filter(call -> call.startsWith("create"))
                .toList()
                .getLast();
    }

    @Test
    void eachNodeHasPortsOfItsOwnOnTheOneLoopbackAddressOfEveryHost() throws IOException {
        dockerIs(ROOTLESS_DOCKER);
        start(A, 2379, 2380);
        assertThat(start(B, 2379, 2380))
                .contains("--publish=127.0.0.1:30202:2379 --publish=127.0.0.1:20202:2380")
                .contains("--user=0:0");
        assertThat(open().endpoint(A, 2379)).isEqualTo("127.0.0.1:30201");
        assertThat(open().endpoint(B, 2379)).isEqualTo("127.0.0.1:30202");
        assertThat(open().endpoint(B, 2380)).isEqualTo("127.0.0.1:20202");
    }

    @Test
    void rootlessPodmanPublishesTheLabsOwnPortsAndFilesStayTheUsers() throws IOException {
        Files.createFile(bin.resolve("rootless"));
        assertThat(start(A, 2380, 7380))
                .contains("--publish=127.0.0.1:30201:2380 --publish=127.0.0.1:20201:7380")
                .contains("--userns=keep-id");
        assertThat(open().endpoint(A, 2380)).isEqualTo("127.0.0.1:30201");
        assertThat(open().endpoint(A, 7380)).isEqualTo("127.0.0.1:20201");
    }

    @Test
    void aNewLabAvoidsPortsInUseAndKeepsItsChoice() throws IOException {
        dockerIs(ROOTLESS_DOCKER);
        var node = new NodeSpec("node-a", "127.0.10.11", "10.10.201.11");
        String chosen;
        try (var _ = new ServerSocket(30233, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            open().create(List.of(node), _ -> {});
            chosen = open().endpoint(node, 2379);
        }
        assertThat(chosen).startsWith("127.0.0.1:").isNotEqualTo("127.0.0.1:30233");
        assertThat(start(node, 2379, 2380)).contains("--publish=" + chosen + ":2379");
    }

    @Test
    void noTwoSeatsChooseTheSamePorts() {
        var endpoints = IntStream.rangeClosed(1, 99)
                .boxed()
                .flatMap(seat -> endpointsOfSeat(seat).stream())
                .toList();
        assertThat(endpoints).hasSize(99 * 7 * 2).doesNotHaveDuplicates();
    }

    private static List<String> endpointsOfSeat(int seat) {
        var nodes = IntStream.rangeClosed(2, 8)
                .mapToObj(i -> new NodeSpec("n" + i, "127.0.0." + i, "10.1.%d.%d".formatted(seat, i)))
                .toList();
        var ports = PublishedPorts.freeFor(nodes);
        return nodes.stream()
                .flatMap(node -> Stream.of(ports.endpoint(node, 2379), ports.endpoint(node, 2380)))
                .toList();
    }

    @Test
    void aLabOfAnEarlierReleaseKeepsPublishingOnItsLocalAddresses() throws IOException {
        Files.createDirectories(folder.resolve(".lab"));
        Files.write(
                folder.resolve(".lab/containers"),
                List.of("lab12345678", bin.resolve("podman").toString(), "user me", "ROOTLESS"));
        assertThat(open().endpoint(A, 7379)).isEqualTo("127.0.10.11:7379");
        assertThat(start(B, 7379, 7380))
                .contains(" --publish=127.0.10.12:7379:7379 --userns=keep-id")
                .doesNotContain("127.0.0.1");
        assertThat(open().endpoint(B, 7379)).isEqualTo("127.0.10.12:7379");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void dockerDesktopForLinuxMapsTheUserToRoot() throws IOException {
        dockerIs("Docker Desktop|6.10.14-linuxkit|[name=seccomp]");
        assertThat(start(A, 2379, 2380)).contains("--publish=127.0.0.1:", "--user=0:0");
    }

    /** There, files that root creates in the container would be root's on the host. */
    @Test
    void dockerDesktopInWslKeepsTheUser() throws IOException {
        dockerIs("Docker Desktop|6.6.87.2-microsoft-standard-WSL2|[name=seccomp]");
        assertThat(start(A, 2379, 2380)).contains("--publish=127.0.0.1:").doesNotContain("--user=0:0");
    }
}
