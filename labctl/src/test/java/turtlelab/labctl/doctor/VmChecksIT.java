package turtlelab.labctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.preflight.Diagnostic;

/**
 * Tests on a fake root directory that starts as a suitable host; each test removes one
 * prerequisite.
 */
class VmChecksIT {

    private static final String LEVEL_2 = "cx16 lahf_lm popcnt pni sse4_1 sse4_2 ssse3";
    private static final String LEVEL_3 = LEVEL_2 + " avx avx2 bmi1 bmi2 f16c fma movbe abm";

    @TempDir
    Path root;

    @TempDir
    Path project;

    private final Map<String, String> environment = new HashMap<>();
    private final List<HostAddress> host = new ArrayList<>();
    private boolean arm;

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

    private void version(String program, String output) throws IOException {
        program(program);
        write("bin/" + program, "#!/bin/sh\necho " + output + "\n");
    }

    private List<Diagnostic> problems(String box, String network) {
        return findings(box, network).stream().filter(Diagnostic::isProblem).toList();
    }

    private String findings(String box) {
        return findings(box, "10.0.0").toString();
    }

    private List<Diagnostic> findings(String box, String network) {
        var node = new NodeSpec("turtle1", "127.0.0.2", network + ".2");
        var other = new NodeSpec("turtle2", "127.0.0.3", network + ".3");
        var lab = new LabSpec("vagrant", Engine.TURTLED, "token", "256m", Ports.STANDARD, box, List.of(node, other));
        var live = TestLabs.live(lab, new RecordingDriver(), project);
        return new VmChecks(live, environment, root, host, arm).findings();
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
    void stream10OnVirtualBox70IsOnlyANote() throws IOException {
        version("VBoxManage", "7.0.16_Ubuntur162802");
        assertThat(problems()).isEmpty();
        assertThat(findings("centos/stream10")).contains("may not boot");
        assertThat(findings("centos/stream9")).doesNotContain("may not boot");
        version("VBoxManage", "7.1.12r169651");
        assertThat(findings("centos/stream10")).doesNotContain("may not boot");
    }

    @Test
    void vagrantMustKnowTheVirtualBox() throws IOException {
        version("VBoxManage", "7.1.12r169651");
        version("vagrant", "Vagrant 2.3.4");
        onlyProblem(problems(), "does not support VirtualBox 7.1.12", "Vagrant 2.4.2");
        version("vagrant", "Vagrant 2.4.9");
        assertThat(problems()).isEmpty();
        version("VBoxManage", "7.3.0r1");
        onlyProblem(problems(), "does not support VirtualBox 7.3.0", "VirtualBox 7.2");
    }

    @Test
    void whatKeepsAProviderFromStartingMachinesIsNoted() throws IOException {
        environment.put("USER", "ada");
        write("etc/group", "libvirt:x:108:adam\n");
        assertThat(findings("centos/stream10")).contains("usermod -aG libvirt ada");
        write("etc/group", "libvirt:x:108:adam,ada\n");
        assertThat(findings("centos/stream10")).doesNotContain("usermod");
        program("VBoxManage");
        write("sys/module/kvm_amd/refcnt", "0");
        assertThat(findings("centos/stream10")).contains("modprobe -r kvm_amd");
    }

    @Test
    void aProviderWithoutPrivateNetworksIsAProblem() {
        environment.put("VAGRANT_DEFAULT_PROVIDER", "hyperv");
        onlyProblem(problems(), "private network", "virtualbox");
        environment.put("VAGRANT_DEFAULT_PROVIDER", "parallels");
        assertThat(problems()).isEmpty();
    }

    @Test
    void armHostsGetAlmaLinuxExceptUnderLibvirt() throws IOException {
        arm = true;
        onlyProblem(problems(), "libvirt on arm64", "packer/build libvirt");
        program("VBoxManage");
        assertThat(problems()).isEmpty();
        assertThat(findings("centos/stream10")).contains("box almalinux/10");
    }

    @Test
    void aBoxWithoutAUrlIsNoted() {
        assertThat(findings("bento/rockylinux-9")).contains("public registry");
        assertThat(findings("almalinux/9")).doesNotContain("public registry");
    }

    @Test
    void theBoxOfExistingMachinesIsRemembered() throws IOException {
        var machine = Files.createDirectories(project.resolve(".vagrant/machines/turtle1/libvirt"));
        Files.createFile(machine.resolve("id"));
        Files.writeString(project.resolve(".vagrant/turtlelab.json"), "{\"LAB_BOX\": \"centos/stream9\"}");
        assertThat(findings("centos/stream10")).contains("box centos/stream9");
    }

    @Test
    void aLanOnTheLabsNetworkIsAProblemWhereTheHostJoinsIt() throws IOException {
        host.add(new HostAddress("virbr1", "10.0.0.1"));
        assertThat(problems()).isEmpty();
        host.add(new HostAddress("wlan0", "10.0.0.77"));
        onlyProblem(problems(), "in use by interface wlan0", "LAB_NET=192.168.56");
        program("VBoxManage");
        host.add(new HostAddress("vboxnet0", "192.168.56.1"));
        assertThat(problems()).isEmpty();
        assertThat(problems("centos/stream10", "192.168.56")).isEmpty();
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
        new LocalShell(TestTimeouts.ofSeconds(20)).expect(describe.with(Map.of("RELEASE", "centos-stream-10")));
        assertThat(problems()).isEmpty();
        cpu(LEVEL_2 + " vmx");
        onlyProblem(problems(), "centos-stream-10 needs", "stream9");
        program("VBoxManage"); // which has no image, and so takes the box
        onlyProblem(problems(), "centos/stream10 needs", "stream9");
    }

    @Test
    void theNetworkOfAnotherFolderIsNotFree() throws Exception {
        write("other/.vagrant/machines/turtle1/libvirt/id", "1");
        write("other/.vagrant/turtlelab.json", "{}");
        write("data/machine-index/index", "{\"machines\":{\"1\":{\"vagrantfile_path\":\"%s/other\"}}}".formatted(root));
        environment.put("VAGRANT_HOME", root.toString());

        onlyProblem(problems(), "in use by the lab in", "LAB_NET");
        assertThat(problems("centos/stream10", "10.0.7")).isEmpty();
    }
}
