package turtlelab.labctl.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.drivers.vagrant.VagrantFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.render.SizeFormat;

/**
 * Doctor checks of what the {@code vagrant} driver needs to create VMs, apart from its programs.
 *
 * @param root the parent of {@code /proc} and {@code /etc}
 */
record VmChecks(LiveLab lab, Map<String, String> environment, Path root) {

    private static final long MIB = 1024 * 1024;
    private static final String DEFAULT_MEMORY = "1024";
    private static final String QEMU = "qemu-system-x86_64";
    private static final Pattern QEMU_WITHOUT_AVX =
            Pattern.compile("version ([0-6][.]|7[.][01][.])");

    private static final Pattern VIRTUALBOX_WITHOUT_V3 = Pattern.compile("(?m)^([0-6]|7[.]0)[.]");

    /** The addresses that VirtualBox allows for host-only networks by default. */
    private static final Pattern HOST_ONLY = Pattern.compile("192\\.168\\.(5[6-9]|6[0-3])\\..*");

    List<Diagnostic> findings() {
        if (!lab.lab().driver().equals(VagrantDriver.NAME)) {
            return List.of();
        }
        var findings = new ArrayList<Diagnostic>();
        findings.add(provider());
        findings.add(acceleration());
        findings.add(memory());
        findings.add(image());
        virtualBoxNetwork().ifPresent(findings::add);
        if (lab.driver().hasExternalNodes()) {
            lab.lab().nodes().forEach(node -> faultTools(node).ifPresent(findings::add));
        }
        return findings;
    }

    private boolean has(String program) {
        return HostTools.findMissing(environment, program).isEmpty();
    }

    /** The provider that Vagrant will use. */
    private String chosenProvider() {
        var preferred =
                environment.getOrDefault(
                        "VAGRANT_DEFAULT_PROVIDER",
                        has("VBoxManage") ? VagrantBox.VIRTUALBOX : VagrantBox.LIBVIRT);
        return new VagrantFolder(lab.folder().path().resolveSibling(""))
                .provider()
                .orElse(preferred);
    }

    private Diagnostic provider() {
        if (chosenProvider().equals(VagrantBox.VIRTUALBOX)) {
            return has("VBoxManage")
                    ? Diagnostic.ok("provider: VirtualBox")
                    : Diagnostic.problem(
                            "provider: VirtualBox (VBoxManage) is not installed",
                            "install it, or unset VAGRANT_DEFAULT_PROVIDER");
        }
        return has("virsh")
                ? Diagnostic.ok("provider: libvirt (vagrant plugin list must show vagrant-libvirt)")
                : Diagnostic.problem(
                        "provider: neither VirtualBox (VBoxManage) nor libvirt (virsh) is"
                                + " installed",
                        "install VirtualBox, or apt install vagrant-libvirt libvirt-daemon-system");
    }

    private boolean isEmulated() {
        return "none".equals(environment.get("LAB_ACCELERATION"));
    }

    private Diagnostic acceleration() {
        var cpu = CpuInfo.read(root.resolve("proc/cpuinfo"));
        if (isEmulated()) {
            return chosenProvider().equals(VagrantBox.LIBVIRT)
                    ? Diagnostic.note("machines are emulated (LAB_ACCELERATION=none): slow", "")
                    : Diagnostic.problem(
                            "LAB_ACCELERATION=none: %s cannot emulate machines"
                                    .formatted(chosenProvider()),
                            "VAGRANT_DEFAULT_PROVIDER=libvirt");
        }
        if (!cpu.isKnown()) {
            return Diagnostic.note("cannot detect hardware virtualization on this system", "");
        }
        return cpu.hasVirtualization()
                ? Diagnostic.ok("the CPU supports hardware virtualization")
                : Diagnostic.problem(
                        "the CPU lacks hardware virtualization (neither vmx nor svm)"
                                + (Files.exists(root.resolve("dev/kvm"))
                                        ? ", though there is a /dev/kvm"
                                        : ""),
                        "switch it on in the firmware; or LAB_ACCELERATION=none with libvirt, which"
                                + " is slow; or --driver local");
    }

    private Diagnostic memory() {
        var requested = environment.getOrDefault("LAB_MEMORY", DEFAULT_MEMORY);
        if (!requested.matches("[0-9]{3,6}")) {
            return Diagnostic.problem("LAB_MEMORY=" + requested, "use megabytes, at least 512");
        }
        long needed = lab.lab().nodes().size() * Long.parseLong(requested) * MIB;
        var free = available();
        if (free.isEmpty()) {
            return Diagnostic.note(
                    "machines need %s of memory".formatted(SizeFormat.of(needed)), "");
        }
        var what =
                "memory: machines need %s, %s available"
                        .formatted(SizeFormat.of(needed), SizeFormat.of(free.getAsLong()));
        return free.getAsLong() >= needed
                ? Diagnostic.ok(what)
                : Diagnostic.problem(
                        what, "close other programs, create fewer machines, or LAB_MEMORY=768");
    }

    private OptionalLong available() {
        try (var lines = Files.lines(root.resolve("proc/meminfo"))) {
            return lines.filter(line -> line.startsWith("MemAvailable:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .findFirst();
        } catch (IOException _) { // not Linux
            return OptionalLong.empty();
        }
    }

    private Diagnostic image() {
        var box = VagrantBox.of(lab, environment, chosenProvider());
        if (box.isEndOfLife()) {
            return Diagnostic.problem(
                    "box %s: no longer maintained".formatted(box.name()),
                    "box: centos/stream10 in lab.yaml, or LAB_BOX");
        }
        if (box.isUnpublished()) {
            return Diagnostic.problem(
                    "box %s: CentOS publishes none for arm64".formatted(box.name()),
                    "build the image (packer/README.md), or box: { url: URL } in lab.yaml");
        }
        var tooOld = isEmulated() ? emulatedLevel(box) : level(box.name(), box.level());
        var what =
                box.isPackerImage()
                        ? "image: built by Packer (packer/output)"
                        : "image: box %s; `vagrant up` installs the programs".formatted(box.name());
        return tooOld.or(() -> virtualBoxLevel(box)).orElse(Diagnostic.ok(what));
    }

    private Optional<Diagnostic> virtualBoxLevel(VagrantBox box) {
        boolean isTooOld =
                box.level() == 3
                        && chosenProvider().equals(VagrantBox.VIRTUALBOX)
                        && has("VBoxManage")
                        && VIRTUALBOX_WITHOUT_V3.matcher(version("VBoxManage")).find();
        return isTooOld
                ? Optional.of(
                        Diagnostic.problem(
                                "box %s does not boot on this VirtualBox".formatted(box.name()),
                                "install VirtualBox 7.1.12 or newer, or LAB_BOX=centos/stream9"))
                : Optional.empty();
    }

    private String version(String program) {
        var command = ShellCommand.of(HostTools.find(environment, program), "--version");
        return new LocalShell(Duration.ofSeconds(10)).run(command).out();
    }

    /** Empty for a machine that is down, which the checks of the nodes report. */
    private Optional<Diagnostic> faultTools(NodeSpec node) {
        var probe = "command -v nft && command -v tc && modprobe --dry-run sch_netem";
        try {
            return lab.driver().shell(node).run(ShellCommand.of("/bin/sh", "-c", probe)).succeeded()
                    ? Optional.empty()
                    : Optional.of(
                            Diagnostic.note(
                                    node.name()
                                            + " lacks nft, tc or netem, which network faults need",
                                    "vagrant provision " + node.name()));
        } catch (MachineLostException _) {
            return Optional.empty();
        }
    }

    /** The Vagrantfile requests an x86-64-v3 CPU, but old QEMU versions omit AVX. */
    private Optional<Diagnostic> emulatedLevel(VagrantBox box) {
        if (box.level() < 3 || !has(QEMU)) {
            return Optional.empty();
        }
        return QEMU_WITHOUT_AVX.matcher(version(QEMU)).find()
                ? Optional.of(
                        Diagnostic.problem(
                                "box %s needs x86-64-v3, which this QEMU cannot emulate"
                                        .formatted(box.name()),
                                "install QEMU 7.2 or newer, or LAB_BOX=centos/stream9"))
                : Optional.empty();
    }

    private Optional<Diagnostic> level(String box, int needed) {
        var cpu = CpuInfo.read(root.resolve("proc/cpuinfo"));
        if (!cpu.isKnown() || cpu.level() >= needed) {
            return Optional.empty();
        }
        return Optional.of(
                Diagnostic.problem(
                        "box %s needs an x86-64-v%d CPU, this one supports v%d"
                                .formatted(box, needed, cpu.level()),
                        cpu.level() == 2
                                ? "LAB_BOX=centos/stream9"
                                : "another machine, or --driver local"));
    }

    /**
     * VirtualBox allows few ranges for host-only networks; the host cannot reach any other network.
     */
    private Optional<Diagnostic> virtualBoxNetwork() {
        var address = lab.lab().nodes().getFirst().vm();
        if (!chosenProvider().equals(VagrantBox.VIRTUALBOX)) {
            return Optional.empty();
        }
        if (!HOST_ONLY.matcher(address).matches()) {
            return Optional.of(
                    Diagnostic.note(
                            ("VirtualBox: the network of %s is unreachable from this host; client"
                                                    + " ports")
                                            .formatted(address)
                                    + " are forwarded",
                            "LAB_NET=192.168.56 creates a reachable one"));
        }
        return Optional.of(allowed(root.resolve("etc/vbox/networks.conf"), address));
    }

    private static Diagnostic allowed(Path file, String address) {
        var what = "VirtualBox: host-only network of " + address;
        try (var lines = Files.lines(file)) {
            var ranges = lines.map(String::strip).filter(line -> line.startsWith("*")).toList();
            boolean covers = ranges.stream().anyMatch(line -> CidrRange.anyContains(line, address));
            return covers
                    ? Diagnostic.ok(what)
                    : Diagnostic.problem(
                            "%s: %s does not allow it".formatted(what, file),
                            "add the line: * %s0/24"
                                    .formatted(address.substring(0, address.lastIndexOf('.') + 1)));
        } catch (IOException _) { // without the file this range is allowed
            return Diagnostic.ok(what);
        }
    }
}
