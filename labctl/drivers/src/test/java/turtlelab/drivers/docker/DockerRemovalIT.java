package turtlelab.drivers.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/** Tests that every created resource is either removed or stays recorded. */
class DockerRemovalIT {

    private static final NodeSpec A = new NodeSpec("node-a", "127.0.10.11", "10.231.9.11");
    private static final NodeSpec B = new NodeSpec("node-b", "127.0.10.12", "10.231.9.12");

    @TempDir
    Path machine;

    private Path podman;
    private Path docker;
    private Path state;

    @BeforeEach
    void createWithPodman() throws IOException {
        podman = machine.resolve("podman");
        docker = machine.resolve("docker");
        state = machine.resolve("old/.lab");
        FakeContainerCli.install(podman, "podman");
        open(state, podman).create(List.of(A, B), _ -> {});
        assertThat(resources(podman)).hasSize(3);
    }

    private static DockerDriver open(Path state, Path... path) {
        return open(state, Map.of(), path);
    }

    private static DockerDriver open(Path state, Map<String, String> more, Path... path) {
        var environment = new HashMap<>(more);
        var folders = Stream.of(path).map(Path::toString);
        environment.put("PATH", folders.collect(Collectors.joining(File.pathSeparator)));
        return new DockerDriver(state, environment);
    }

    /** Containers and networks that this program has. */
    private static List<String> resources(Path bin) throws IOException {
        try (var files = Files.list(bin)) {
            return files.map(it -> it.getFileName().toString())
                    .filter(it -> it.matches("(container|network)[.].*"))
                    .toList();
        }
    }

    private void assertNothingIsForgotten() throws IOException {
        assertThat(resources(podman)).hasSize(3);
        assertThat(state.resolve("node-a")).isDirectory();
        open(state, podman).destroy(List.of(A, B));
        assertThat(resources(podman)).isEmpty();
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void aLabWhoseFolderWasMovedIsFoundAndRemoved() throws IOException {
        var moved = Files.move(state.getParent(), machine.resolve("new")).resolve(".lab");
        assertThat(open(moved, podman).process(A)).isEmpty();
        open(moved, podman).destroy(List.of(A, B));
        assertThat(resources(podman)).isEmpty();
        assertThat(moved).isEmptyDirectory();
    }

    /** The containers in the copy's resource file belong to the original lab. */
    @Test
    void theContainersOfACopiedLabStayWithTheOriginal() throws IOException {
        writeSettings();
        var copy = machine.resolve("copy");
        new LocalShell(TestTimeouts.ofSeconds(10))
                .expect(ShellCommand.of("cp", "-r", state.getParent().toString(), copy.toString()));
        open(state, podman).launch(A, ShellCommand.of("turtled"));
        assertThat(open(copy.resolve(".lab"), podman).process(A)).isEmpty();
        open(copy.resolve(".lab"), podman).destroy(List.of(A, B));
        assertThat(open(state, podman).process(A)).isPresent();
        assertThat(resources(podman)).hasSize(3);
    }

    /** Writes the settings as labctl does, with the directory's path. */
    private void writeSettings() throws IOException {
        Files.writeString(state.resolve("node-a/turtled.conf"), "ETCD_DATA_DIR=\"%s/node-a/data\"%n".formatted(state));
    }

    @Test
    void aMovedLabGetsContainersThatFindItsFiles() throws IOException {
        writeSettings();
        var moved = Files.move(state.getParent(), machine.resolve("new")).resolve(".lab");
        open(moved, podman).launch(A, ShellCommand.of("turtled"));
        assertThat(Files.readAllLines(podman.resolve("calls")))
                .filteredOn(it -> it.startsWith("create --name"))
                .last()
                .asString()
                .contains("--volume " + moved.resolve("node-a"));
        assertThat(resources(podman)).hasSize(3);
    }

    @Test
    void aNewLabAtTheOldPathSharesNothingWithTheMovedOne() throws IOException {
        Files.move(state.getParent(), machine.resolve("new"));
        var other = new NodeSpec(A.name(), A.local(), "10.231.10.11");
        open(state, podman).create(List.of(other), _ -> {});
        assertThat(resources(podman)).hasSize(5);
        open(state, podman).destroy(List.of(other));
        assertThat(resources(podman)).hasSize(3);
    }

    @Test
    void theRecordedRuntimeIsUsedEvenIfAnotherIsFoundFirst() throws IOException {
        FakeContainerCli.install(docker, "docker");
        var driver = open(state, Map.of("LAB_CONTAINERS", "docker"), docker, podman);
        driver.launch(A, ShellCommand.of("turtled"));
        assertThat(driver.process(A)).isPresent();
        driver.destroy(List.of(A, B));
        assertThat(resources(podman)).isEmpty();
        assertThat(docker.resolve("calls")).doesNotExist();
    }

    @Test
    void recordsAreKeptWhileTheRuntimeIsUnreachable() throws IOException {
        var stopped = Files.writeString(podman.resolve("stopped"), "");
        var driver = open(state, podman);
        assertThatThrownBy(() -> driver.process(A)).isInstanceOf(MachineLostException.class);
        assertThatThrownBy(() -> driver.destroy(List.of(A, B)))
                .isInstanceOf(MachineLostException.class)
                .hasMessageContaining("cannot connect")
                .hasMessageContaining("start it");
        Files.delete(stopped);
        assertNothingIsForgotten();
    }

    @Test
    void nothingIsForgottenWhileTheProgramIsGone() throws IOException {
        FakeContainerCli.install(docker, "docker");
        var program = podman.resolve("podman");
        Files.move(program, machine.resolve("kept"));
        assertThatThrownBy(() -> open(state, docker, podman).destroy(List.of(A, B)))
                .isInstanceOf(MachineLostException.class)
                .hasMessageContaining(program.toString())
                .hasMessageContaining("install it");
        Files.move(machine.resolve("kept"), program);
        assertNothingIsForgotten();
    }

    @Test
    void theProgramMayHaveMovedToAnotherFolder() throws IOException {
        var moved = Files.move(podman, machine.resolve("local"));
        open(state, moved).destroy(List.of(A, B));
        assertThat(resources(moved)).isEmpty();
    }

    @Test
    void recordsAreKeptWhenAnotherContextShowsNoContainers() throws IOException {
        var elsewhere = Map.of("CONTAINER_HOST", "ssh://far");
        var hidden = Files.createDirectory(machine.resolve("hidden"));
        for (var thing : List.of("container", "label", "network")) {
            move(podman, hidden, thing);
        }
        assertThatThrownBy(() -> open(state, elsewhere, podman).destroy(List.of(A, B)))
                .isInstanceOf(MachineLostException.class)
                .hasMessageContaining("CONTAINER_HOST");
        for (var thing : List.of("container", "label", "network")) {
            move(hidden, podman, thing);
        }
        assertNothingIsForgotten();
    }

    private static void move(Path from, Path to, String kind) throws IOException {
        try (var files = Files.newDirectoryStream(from, kind + ".*")) {
            for (var file : files) {
                Files.move(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void whatAnUpWithWrongAddressesLeftBehindCanBeRemoved() throws IOException {
        var far = new NodeSpec("node-c", "127.0.10.13", "10.231.10.1");
        open(state, podman).destroy(List.of(A, B, far));
        assertThat(resources(podman)).isEmpty();
    }
}
