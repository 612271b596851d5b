package turtlelab.drivers.vagrant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.NodeState;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.UnitStartException;

/** Tests of machine failures and their error messages, with a fake vagrant and ssh. */
class VagrantFailureIT {

    private static final NodeSpec TWO = new NodeSpec("turtle2", "127.0.0.13", "10.232.7.3");
    private static final ShellCommand DAEMON = ShellCommand.of("turtled").with(Map.of("TURTLED_HEAP", "512m"));

    @TempDir
    Path bin;

    @TempDir
    Path folder;

    @BeforeEach
    void installFakes() throws IOException {
        for (var name : List.of("vagrant", "ssh")) {
            try (var script = VagrantFailureIT.class.getResourceAsStream(name)) {
                Files.copy(script, bin.resolve(name));
            }
            Files.setPosixFilePermissions(bin.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private VagrantDriver open() {
        return new VagrantDriver(folder.resolve(".lab"), Map.of("PATH", bin.toString()));
    }

    private void sshExitsWith(int exit, String words) throws IOException {
        Files.writeString(bin.resolve("words"), words);
        Files.writeString(bin.resolve("end"), "" + exit);
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(bin.resolve("calls"));
    }

    @Test
    void theHeapOfTheLabReachesTheMachineBeforeItsDaemonStarts() throws IOException {
        open().launch(TWO, DAEMON);
        var command = Files.readString(bin.resolve("commands"));
        assertThat(command).contains("TURTLED_HEAP=512m").contains(">/etc/turtled/lab.env");
        assertThat(command.indexOf("lab.env")).isLessThan(command.indexOf("systemctl start"));
    }

    @Test
    void theSshConfigWrittenAtBootAvoidsAVagrantCall() throws IOException {
        boot();
        open().launch(TWO, DAEMON);
        assertThat(Files.readString(bin.resolve("ways"))).contains("standin/ssh-config");
        assertThat(bin.resolve("calls")).doesNotExist();
    }

    @Test
    void theSshConfigOfADestroyedMachineIsIgnored() throws IOException {
        Files.delete(boot().resolve("id"));
        open().launch(TWO, DAEMON);
        assertThat(Files.readString(bin.resolve("ways"))).contains(".lab/ssh-config");
        assertThat(calls()).containsExactly("ssh-config turtle2");
    }

    @Test
    void vagrantIsAskedOnceAboutAMachineThatManyUseAtTheSameTime() throws IOException {
        var driver = open();
        IntStream.range(0, 4).parallel().forEach(_ -> driver.launch(TWO, DAEMON));
        assertThat(calls()).containsExactly("ssh-config turtle2");
    }

    /** As after a plain {@code vagrant up} in a clean checkout. */
    @Test
    void theFolderOfTheSharedConnectionIsMadeForIt() throws IOException {
        boot();
        assertThat(folder.resolve(".lab")).doesNotExist();
        assertThat(open().shell(TWO).run(ShellCommand.of("true")).succeeded()).isTrue();
    }

    @Test
    void oneCommandReadsTheNodeState() throws IOException {
        assertThat(open().nodeState(TWO)).isEqualTo(new NodeState(true, Optional.empty()));
        sshExitsWith(9, "");
        assertThat(open().nodeState(TWO)).isEqualTo(new NodeState(false, Optional.empty()));
        assertThat(Files.readAllLines(bin.resolve("commands"))).hasSize(2);
    }

    /** The machine's folder, as vagrant and the Vagrantfile leave it. */
    private Path boot() throws IOException {
        var machine = Files.createDirectories(folder.resolve(".vagrant/machines/turtle2/standin"));
        Files.writeString(machine.resolve("id"), "1");
        Files.writeString(machine.resolve("ssh-config"), "Host turtle2\n  HostName 192.0.2.8\n");
        return machine;
    }

    @Test
    void anSshFailureIsReportedWithItsLastOutputAndTheFix() throws IOException {
        sshExitsWith(255, "client_loop: send disconnect: Broken pipe\n");
        assertThatThrownBy(() -> open().launch(TWO, DAEMON))
                .isInstanceOf(MachineLostException.class)
                .hasMessageContaining("the machine turtle2")
                .hasMessageContaining("Broken pipe")
                .hasMessageContaining("`labctl up` boots it again");
    }

    @Test
    void aMachineWithoutTurtledIsReported() throws IOException {
        sshExitsWith(5, "Failed to start turtled.service: Unit turtled.service not found.\n");
        assertThatThrownBy(() -> open().launch(TWO, DAEMON))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("turtle2 has no turtled")
                .hasMessageContaining("bootstrap/install.sh");
    }

    @Test
    void aFullDiskIsReportedWithTheMachinesOutput() throws IOException {
        sshExitsWith(2, "/bin/sh: cannot create /etc/turtled/lab.env: No space left on device\n");
        assertThatThrownBy(() -> open().launch(TWO, DAEMON))
                .isInstanceOf(UnitStartException.class)
                .hasMessageStartingWith("turtle2 did not start")
                .hasMessageContaining("No space left on device")
                .hasMessageNotContaining("systemctl start");
    }

    @Test
    void aVagrantWhoseLabctlWasKilledIsEndedBeforeItsMachinesAreRemoved() throws Exception {
        Files.writeString(bin.resolve("slow"), "");
        var making = CompletableFuture.runAsync(() -> open().create(List.of(TWO), _ -> {}));
        var id = folder.resolve(".vagrant/machines/turtle2/standin/id");
        eventually("vagrant has created the machine", () -> Files.exists(id));
        open().destroy(List.of(TWO)); // another labctl
        assertThat(calls()).containsSubsequence("up --provision turtle2", "ended", "destroy --force turtle2");
        assertThatThrownBy(making::join)
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(CommandFailedException.class);
        assertThat(open().hasExternalNodes()).isFalse();
        assertThat(folder.resolve(".lab")).isEmptyDirectory();
    }

    @Test
    void aVagrantFailureShowsItsLastOutput() throws IOException {
        Files.writeString(bin.resolve("vagrant"), "#!/bin/sh\necho 'the disk image is full'\nexit 1\n");
        assertThatThrownBy(() -> open().create(List.of(TWO), _ -> {}))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("the disk image is full");
    }

    @Test
    void libvirtCutsThePowerBeforeVagrantCanShutTheGuestDown() throws Exception {
        var machine = boot();
        Files.move(machine, machine.resolveSibling("libvirt"));
        Files.writeString(folder.resolve(".vagrant/turtlelab.json"), "{}");
        assertThatThrownBy(() -> open().powerOff(List.of(TWO))).hasMessageContaining("no `virsh` on the PATH");
        Files.createSymbolicLink(bin.resolve("virsh"), bin.resolve("vagrant")); // it records its arguments

        open().powerOff(List.of(TWO));

        assertThat(calls()).containsExactly("--connect qemu:///system destroy 1", "halt --force turtle2");
    }

    @Test
    void aMachineThatIsOffHasNoPowerToLose() throws Exception {
        Files.delete(boot().resolve("ssh-config"));
        Files.writeString(folder.resolve(".vagrant/turtlelab.json"), "{}");

        open().powerOff(List.of(TWO));

        assertThat(bin.resolve("calls")).doesNotExist();
    }

    @Test
    void aMachineThatIsOffHidesNoOther() throws IOException {
        assertThatThrownBy(() -> open().sshArgs(new NodeSpec("turtle1", "127.0.0.12", "10.232.7.2")))
                .isInstanceOf(MachineLostException.class)
                .hasMessageContaining("the machine turtle1 does not run");
        for (var node : List.of(TWO, new NodeSpec("turtle3", "127.0.0.14", "10.232.7.4"), TWO)) {
            assertThat(open().sshArgs(node)).contains(node.name());
        }
        assertThat(calls()).hasSize(3);
    }

    @Test
    void vagrantIsNotDisturbedWhileItCreatesAMachine() throws IOException {
        Files.delete(boot().resolve("ssh-config"));
        Files.writeString(folder.resolve(".vagrant/turtlelab.json"), "{}");
        assertThatThrownBy(() -> open().sshArgs(TWO)).isInstanceOf(MachineLostException.class);
        assertThat(bin.resolve("calls")).doesNotExist();
    }

    /** macOS allows 103 bytes, and OpenSSH appends 17 while it creates the socket. */
    @Test
    void connectionsAreSharedOnlyIfTheSocketsPathFitsOnMacOs() throws IOException {
        var shortRoot = Files.createTempDirectory(Path.of("/tmp"), "s");
        try {
            assertThat(sshArgsWithSocketOf(86, shortRoot)).contains("-oControlMaster=auto");
            assertThat(sshArgsWithSocketOf(87, shortRoot)).doesNotContain("-oControlMaster=auto");
        } finally {
            FileTree.remove(shortRoot);
        }
    }

    private List<String> sshArgsWithSocketOf(int bytes, Path root) throws IOException {
        var name = "x".repeat(bytes - (root + "//.lab/ssh-turtle2").length());
        var state = Files.createDirectories(root.resolve(name)).resolve(".lab");
        return new VagrantDriver(state, Map.of("PATH", bin.toString())).sshArgs(TWO);
    }

    @Test
    void aUnitThatFailsIsReportedWithCauseAndFixFirst() throws IOException {
        sshExitsWith(1, "Job for turtled.service failed.\n");
        Files.writeString(bin.resolve("diagnosis"), """
                journal of turtled:
                  Failed to mark memory page as executable
                fix: SELinux stops Java: run `vagrant provision`
                fix: the disk is full: free some space
                """);
        assertThatThrownBy(() -> open().launch(TWO, DAEMON))
                .isInstanceOfSatisfying(
                        LabException.class, e -> assertThat(e.kind()).isEqualTo(LabException.Kind.UNAVAILABLE))
                .hasMessage("""
                        turtle2 did not start: SELinux stops Java
                          fix: run `vagrant provision`
                          also: the disk is full
                          fix: free some space
                          journal of turtled:
                            Failed to mark memory page as executable
                          Job for turtled.service failed.\
                        """);
    }

    @Test
    void theScriptOfTheProvisionerIsSentToTheMachine() throws IOException {
        sshExitsWith(1, "");
        assertThatThrownBy(() -> open().launch(TWO, DAEMON)).isInstanceOf(LabException.class);
        var script = Files.readString(Path.of("../../bootstrap/diagnose.sh"));
        assertThat(bin.resolve("commands"))
                .content()
                .contains(ShellCommand.of("sudo", "-n", "/bin/sh", "-c", script).commandLine());
    }

    @Test
    void aRefusedKeyIsNotTriedAgainUntilVagrantHasRecordedTheMachine() throws Exception {
        boot();
        sshExitsWith(255, "vagrant@127.0.0.1: Permission denied (publickey,password).\n");
        assertThatThrownBy(() -> open().process(TWO)).hasMessageContaining("Permission denied");
        assertThatThrownBy(() -> open().process(TWO)).hasMessageContainingAll("was refused", "`labctl up`");
        assertThat(Files.readAllLines(bin.resolve("commands"))).hasSize(1);

        boot();
        sshExitsWith(0, "");
        assertThat(open().process(TWO)).isEmpty();
    }
}
