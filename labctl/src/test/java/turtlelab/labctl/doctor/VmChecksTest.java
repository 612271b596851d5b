package turtlelab.labctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.preflight.Diagnostic;

/**
 * Tests on a fake root directory that starts as a suitable host; each test removes one
 * prerequisite.
 */
class VmChecksTest {

    private static final String LEVEL_2 = "cx16 lahf_lm popcnt pni sse4_1 sse4_2 ssse3";
    private static final String LEVEL_3 = LEVEL_2 + " avx avx2 bmi1 bmi2 f16c fma movbe abm";

    @TempDir Path root;
    @TempDir Path project;
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void aGoodMachine() throws IOException {
        program("virsh");
        environment.put("PATH", root.resolve("bin").toString());
        cpu(LEVEL_3 + " vmx");
        memory(8);
    }

    private void program(String name) throws IOException {
        var file = Files.createDirectories(root.resolve("bin")).resolve(name);
        Files.writeString(file, "");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private void cpu(String flags) throws IOException {
        write("proc/cpuinfo", "processor\t: 0\nflags\t\t: " + flags + "\n");
    }

    private void memory(int gigabytes) throws IOException {
        write("proc/meminfo", "MemTotal: 1 kB\nMemAvailable: %d kB\n".formatted(gigabytes << 20));
    }

    private List<Diagnostic> problems(String box, String network) {
        var node = new NodeSpec("turtle1", "127.0.0.2", network + ".2");
        var other = new NodeSpec("turtle2", "127.0.0.3", network + ".3");
        var lab =
                new Lab(
                        "vagrant",
                        Engine.TURTLED,
                        "token",
                        "256m",
                        Ports.STANDARD,
                        box,
                        List.of(node, other));
        var live = TestLabs.live(lab, new RecordingDriver(), project);
        return new VmChecks(live, environment, root)
                .findings().stream().filter(Diagnostic::isProblem).toList();
    }

    private List<Diagnostic> problems() {
        return problems("bento/centos-stream-10", "10.0.0");
    }

    private void onlyProblem(List<Diagnostic> problems, String what, String fix) {
        assertThat(problems).hasSize(1);
        assertThat(problems.getFirst().what()).contains(what);
        assertThat(problems.getFirst().fix()).contains(fix);
    }

    @Test
    void aGoodMachineHasNoProblem() {
        assertThat(problems()).isEmpty();
    }

    @Test
    void withoutAProviderTheSupportedOnesAreListed() throws IOException {
        Files.delete(root.resolve("bin/virsh"));
        onlyProblem(problems(), "neither VirtualBox", "vagrant-libvirt");
    }

    @Test
    void aCpuWithoutVirtualizationIsReported() throws IOException {
        cpu(LEVEL_3);
        onlyProblem(problems(), "neither vmx nor svm", "LAB_ACCELERATION=none");
        environment.put("LAB_ACCELERATION", "none");
        assertThat(problems()).isEmpty();
    }

    @Test
    void stream10NeedsANewerCpuThanStream9() throws IOException {
        cpu(LEVEL_2 + " svm");
        onlyProblem(problems(), "x86-64-v3 CPU, this one supports v2", "centos/stream9");
        assertThat(problems("bento/centos-stream-9", "10.0.0")).isEmpty();
    }

    @Test
    void insufficientMemoryIsReportedWithSizes() throws IOException {
        memory(1);
        onlyProblem(problems(), "machines need 2.0 GB", "fewer machines");
        environment.put("LAB_MEMORY", "512");
        assertThat(problems()).isEmpty();
    }

    @Test
    void anEndOfLifeBoxIsReportedWithAReplacement() {
        onlyProblem(problems("centos/7", "10.0.0"), "centos/7", "centos/stream10");
    }

    @Test
    void stream10NeedsVirtualBox71() throws IOException {
        program("VBoxManage");
        write("bin/VBoxManage", "#!/bin/sh\necho 7.0.20r163906\n");
        onlyProblem(problems(), "does not boot on this VirtualBox", "7.1.12");
        assertThat(problems("centos/stream9", "10.0.0")).isEmpty();
        write("bin/VBoxManage", "#!/bin/sh\necho 7.1.12r169651\n");
        assertThat(problems()).isEmpty();
    }

    @Test
    void virtualBoxMustBeAllowedTheHostOnlyNetwork() throws IOException {
        program("VBoxManage");
        assertThat(problems("bento/centos-stream-10", "192.168.56")).isEmpty();
        write("etc/vbox/networks.conf", "# ours\n* 10.0.0.0/8 192.168.60.0/24\n");
        onlyProblem(
                problems("bento/centos-stream-10", "192.168.56"),
                "networks.conf does not allow it",
                "* 192.168.56.0/24");
        write("etc/vbox/networks.conf", "* 192.168.56.0/21\n");
        assertThat(problems("bento/centos-stream-10", "192.168.56")).isEmpty();
    }

    @Test
    void anEmulatedCpuIsCheckedByTheQemuVersion() throws IOException {
        environment.put("LAB_ACCELERATION", "none");
        program("qemu-system-x86_64");
        write("bin/qemu-system-x86_64", "#!/bin/sh\necho QEMU emulator version 7.1.0\n");
        onlyProblem(problems(), "needs x86-64-v3", "QEMU 7.2");
        write("bin/qemu-system-x86_64", "#!/bin/sh\necho QEMU emulator version 10.0.2\n");
        assertThat(problems()).isEmpty();
    }

    @Test
    void virtualBoxEmulatesNothing() throws IOException {
        program("VBoxManage");
        environment.put("LAB_ACCELERATION", "none");
        onlyProblem(problems(), "virtualbox cannot emulate", "VAGRANT_DEFAULT_PROVIDER=libvirt");
        environment.put("VAGRANT_DEFAULT_PROVIDER", "libvirt");
        assertThat(problems()).isEmpty();
    }

    @Test
    void thePackerImageIsCheckedByItsReleaseAndProvider() throws IOException {
        var output = Files.createDirectories(project.resolve("packer/output"));
        Files.createFile(output.resolve("turtle-libvirt.box"));
        var describe = ShellCommand.of("../packer/metadata", output.toString());
        new LocalShell(Duration.ofSeconds(20))
                .expect(describe.with(Map.of("RELEASE", "centos-stream-10")));
        assertThat(problems()).isEmpty();
        cpu(LEVEL_2 + " vmx");
        onlyProblem(problems(), "centos-stream-10 needs", "stream9");
        program("VBoxManage"); // which has no image, and so takes the box
        onlyProblem(problems(), "centos/stream10 needs", "stream9");
    }
}
