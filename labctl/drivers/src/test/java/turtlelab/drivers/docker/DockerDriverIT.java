package turtlelab.drivers.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;

/** Tests with a fake podman; the features use real containers with {@code -Dlab.driver=docker}. */
class DockerDriverIT {

    private static final NodeSpec A = new NodeSpec("node-a", "127.0.10.11", "10.10.10.11");
    private static final NodeSpec B = new NodeSpec("node-b", "127.0.10.12", "10.10.10.12");

    @TempDir
    Path bin;

    @TempDir
    Path folder;

    private DockerDriver driver;

    @BeforeEach
    void installFake() throws IOException {
        FakeContainerCli.install(bin, "podman");
        driver = open();
    }

    private DockerDriver open() {
        return new DockerDriver(folder.resolve(".lab"), Map.of("PATH", bin.toString()));
    }

    private void create(NodeSpec... nodes) {
        driver.create(List.of(nodes), _ -> {});
    }

    private List<String> calls(String verb) throws IOException {
        return Files.readAllLines(bin.resolve("calls")).stream()
                .filter(call -> call.startsWith(verb))
                .toList();
    }

    @Test
    void everyNodeIsAContainerWithItsAddressAndItsFolder() throws IOException {
        create(A, B);
        assertThat(calls("network create")).singleElement().asString().endsWith("--subnet 10.10.10.0/24 etcdnet");
        assertThat(calls("create")).hasSize(2);
        assertThat(calls("create").getLast())
                .contains("--hostname node-b --network etcdnet --ip 10.10.10.12")
                .contains("/.lab/node-b:")
                .endsWith("exec turtled --env-file " + driver.location(B).conf().onHost());
        assertThat(driver.location(B).conf().onHost().getParent()).isDirectory();
    }

    @Test
    void podmanIsUsedIfTheDockerDaemonIsDown() throws IOException {
        var docker = folder.resolve("docker");
        FakeContainerCli.install(docker, "docker");
        Files.createFile(docker.resolve("stopped"));
        var path = docker + File.pathSeparator + bin;
        driver = new DockerDriver(folder.resolve(".lab"), Map.of("PATH", path));
        create(A);
        assertThat(calls("create")).hasSize(1);
    }

    @Test
    void creatingAgainLeavesWhatIsThere() throws IOException {
        create(A);
        create(A, B);
        assertThat(calls("create")).hasSize(2);
        assertThat(calls("network create")).hasSize(1);
    }

    @Test
    void theDaemonIsTheContainersProcess() {
        create(A);
        assertThat(driver.process(A)).isEmpty();
        driver.launch(A, ShellCommand.of("turtled"));
        assertThat(driver.process(A)).hasValueSatisfying(it -> {
            assertThat(it.pid()).isEqualTo(4711);
            assertThat(it.paused()).isFalse();
        });
        driver.signal(A, driver.process(A).orElseThrow(), "STOP");
        assertThat(driver.process(A))
                .hasValueSatisfying(it -> assertThat(it.paused()).isTrue());
    }

    @Test
    void theHeapOfTheLabReachesTheContainerWheneverItStarts() throws IOException {
        create(A);
        driver.launch(A, ShellCommand.of("turtled").with(Map.of("TURTLED_HEAP", "512m")));
        var environment = driver.location(A).conf().onHost().resolveSibling("lab.env");
        assertThat(environment).hasContent("TURTLED_HEAP=512m");
        assertThat(calls("create")).singleElement().asString().contains(". " + environment);
    }

    @Test
    void aPausedContainerIsUnpausedWhenKilled() throws IOException {
        create(A);
        driver.launch(A, ShellCommand.of("turtled"));
        driver.signal(A, new NodeProcess(4711, true, 0), "KILL");
        assertThat(calls("kill --signal KILL")).hasSize(1);
        assertThat(calls("unpause")).hasSize(1);
        assertThat(driver.process(A)).isEmpty();
    }

    @Test
    void resumingARunningContainerDoesNothing() {
        create(A);
        driver.launch(A, ShellCommand.of("turtled"));
        var running = driver.process(A).orElseThrow();
        assertThat(driver.signal(A, running, "CONT").succeeded()).isTrue();
        assertThat(driver.process(A)).contains(running);
    }

    @Test
    void theNetworkIsRemovedWithTheLastNodeEvenByAnotherLabctl() throws IOException {
        create(A, B);
        driver.destroy(List.of(A));
        assertThat(bin.resolve("network.etcdnet")).exists();
        open().destroy(List.of(A, B));
        assertThat(bin.resolve("network.etcdnet")).doesNotExist();
        assertThat(calls("rm --force")).hasSize(2);
        assertThat(folder.resolve(".lab")).isEmptyDirectory();
    }

    @Test
    void theNetworkOfAnotherLabIsLeftAlone() throws IOException {
        Files.writeString(bin.resolve("network.etcdnet"), "lab1 /somewhere/else/.lab\n");
        assertThatThrownBy(() -> create(A))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("/somewhere/else/.lab")
                .hasMessageContaining("take that lab down");
        driver.destroy(List.of(A));
        assertThat(bin.resolve("network.etcdnet")).exists();
    }

    @Test
    void aMissingImageIsReportedWithItsBuildCommand() throws IOException {
        Files.delete(bin.resolve("image"));
        assertThatThrownBy(() -> create(A)).hasMessageContaining("packaging/container");
        assertThat(calls("network create")).isEmpty();
    }

    @Test
    void nodesMustBeOnOneNetworkAndNotOnItsGateway() {
        var far = new NodeSpec("node-c", "127.0.10.13", "10.10.11.13");
        assertThatThrownBy(() -> create(A, far)).hasMessageContaining("is not on the network");
        var gateway = new NodeSpec("node-c", "127.0.10.13", "10.10.10.1");
        assertThatThrownBy(() -> create(gateway)).hasMessageContaining("gateway");
    }

    @Test
    void aMissingRuntimeIsReportedWithTheFix() {
        assertThat(DockerDriver.unmetRequirement(Map.of("PATH", folder.toString())))
                .hasValueSatisfying(it -> assertThat(it).contains("--driver local"));
        assertThat(DockerDriver.unmetRequirement(Map.of("PATH", bin.toString())))
                .isEmpty();
    }

    @Test
    void theFolderIsLabelledForSelinux() throws IOException {
        create(A);
        assertThat(calls("create").getFirst()).contains("/.lab/node-a:Z ");
    }

    @Test
    void aCommandInAContainerGetsItsInput() throws Exception {
        create(A);
        var streams = new StdStreams(InputStream.nullInputStream(), System.out, System.err);
        driver.shell(A).attach(ShellCommand.of("cat"), streams);
        assertThat(calls("exec").getFirst()).startsWith("exec --interactive ");
    }

    @Test
    void containersOfTheFirstFormatAreReachedAsBefore() throws IOException {
        create(A);
        var register = folder.resolve(".lab/containers");
        Files.write(register, Files.readAllLines(register).subList(0, 3));
        assertThat(open().endpoint(A, 2379)).isEqualTo("10.10.10.11:2379");
    }
}
