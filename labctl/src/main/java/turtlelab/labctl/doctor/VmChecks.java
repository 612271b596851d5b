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
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Tools;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.drivers.vagrant.VagrantFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.room.Finding;
import turtlelab.labctl.render.Sizes;

/**
 * Doctor checks of what the {@code vagrant} driver needs to create VMs, apart from its programs.
 * @param root the parent of {@code /proc} and {@code /etc}
 */
record VmChecks(LiveLab lab, Map<String, String> environment, Path root) {

    private static final long MIB = 1024 * 1024;
    private static final String USUAL_MEMORY = "1024";
    private static final String QEMU = "qemu-system-x86_64";
    private static final Pattern QEMU_WITHOUT_AVX =
            Pattern.compile("version ([0-6][.]|7[.][01][.])");

    private static final Pattern VIRTUALBOX_WITHOUT_V3 = Pattern.compile("(?m)^([0-6]|7[.]0)[.]");

    /**
 * The addresses that VirtualBox allows for host-only networks by default.
 */
    private static final Pattern HOST_ONLY = Pattern.compile("192\\.168\\.(5[6-9]|6[0-3])\\..*");

    List<Finding> findings() {
        if (!lab.lab().driver().equals(VagrantDriver.NAME)) {
            return List.of();
        }
        var findings = new ArrayList<Finding>();
        findings.add(provider());
        findings.add(acceleration());
        findings.add(memory());
        findings.add(image());
        virtualBoxNetwork().ifPresent(findings::add);
        if (lab.driver().findsNodes()) {
            lab.lab().nodes().forEach(node -> faultTools(node).ifPresent(findings::add));
        }
        return findings;
    }

    private boolean has(String program) {
        return Tools.lacking(environment, program).isEmpty();
    }

    /**
 * The provider that Vagrant will use.
 */
    private String chosen() {
        var preferred =
                environment.getOrDefault(
                        "VAGRANT_DEFAULT_PROVIDER",
                        has("VBoxManage") ? Box.VIRTUALBOX : Box.LIBVIRT);
        return new VagrantFolder(lab.folder().path().resolveSibling(""))
                .provider()
                .orElse(preferred);
    }

    private Finding provider() {
        if (chosen().equals(Box.VIRTUALBOX)) {
            return has("VBoxManage")
                    ? Finding.ok("provider: VirtualBox")
                    : Finding.problem(
                            "provider: VirtualBox (VBoxManage) is not installed",
                            "install it, or unset VAGRANT_DEFAULT_PROVIDER");
        }
        return has("virsh")
                ? Finding.ok("provider: libvirt (vagrant plugin list must show vagrant-libvirt)")
                : Finding.problem(
                        "provider: neither VirtualBox (VBoxManage) nor libvirt (virsh) is installed",
                        "install VirtualBox, or apt install vagrant-libvirt libvirt-daemon-system");
    }

    private boolean isEmulated() {
        return "none".equals(environment.get("LAB_ACCELERATION"));
    }

    private Finding acceleration() {
        var cpu = Cpu.read(root.resolve("proc/cpuinfo"));
        if (isEmulated()) {
            return chosen().equals(Box.LIBVIRT)
                    ? Finding.note("machines are emulated (LAB_ACCELERATION=none): slow", "")
                    : Finding.problem(
                            "LAB_ACCELERATION=none: %s cannot emulate machines".formatted(chosen()),
                            "VAGRANT_DEFAULT_PROVIDER=libvirt");
        }
        if (!cpu.isKnown()) {
            return Finding.note("cannot detect hardware virtualization on this system", "");
        }
        return cpu.virtualises()
                ? Finding.ok("the CPU supports hardware virtualization")
                : Finding.problem(
                        "the CPU lacks hardware virtualization (neither vmx nor svm)"
                                + (Files.exists(root.resolve("dev/kvm"))
                                        ? ", though there is a /dev/kvm"
                                        : ""),
                        "switch it on in the firmware; or LAB_ACCELERATION=none with libvirt, which"
                                + " is slow; or --driver local");
    }

    private Finding memory() {
        var asked = environment.getOrDefault("LAB_MEMORY", USUAL_MEMORY);
        if (!asked.matches("[0-9]{3,6}")) {
            return Finding.problem("LAB_MEMORY=" + asked, "use megabytes, at least 512");
        }
        long needed = lab.lab().nodes().size() * Long.parseLong(asked) * MIB;
        var free = available();
        if (free.isEmpty()) {
            return Finding.note("machines need %s of memory".formatted(Sizes.of(needed)), "");
        }
        var what =
                "memory: machines need %s, %s available"
                        .formatted(Sizes.of(needed), Sizes.of(free.getAsLong()));
        return free.getAsLong() >= needed
                ? Finding.ok(what)
                : Finding.problem(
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

    private Finding image() {
        var box = Box.of(lab, environment, chosen());
        if (box.isDead()) {
            return Finding.problem(
                    "box %s: no longer maintained".formatted(box.name()),
                    "box: centos/stream10 in lab.yaml, or LAB_BOX");
        }
        if (box.isUnpublished()) {
            return Finding.problem(
                    "box %s: CentOS publishes none for arm64".formatted(box.name()),
                    "build the image (packer/README.md), or box: { url: URL } in lab.yaml");
        }
        var tooOld = isEmulated() ? emulatedLevel(box) : level(box.name(), box.level());
        var what =
                box.isOurs()
                        ? "image: built by Packer (packer/output)"
                        : "image: box %s; `vagrant up` installs the programs".formatted(box.name());
        return tooOld.or(() -> virtualBoxLevel(box)).orElse(Finding.ok(what));
    }

    private Optional<Finding> virtualBoxLevel(Box box) {
        boolean isTooOld =
                box.level() == 3
                        && chosen().equals(Box.VIRTUALBOX)
                        && has("VBoxManage")
                        && VIRTUALBOX_WITHOUT_V3.matcher(version("VBoxManage")).find();
        return isTooOld
                ? Optional.of(
                        Finding.problem(
                                "box %s does not boot on this VirtualBox".formatted(box.name()),
                                "install VirtualBox 7.1.12 or newer, or LAB_BOX=centos/stream9"))
                : Optional.empty();
    }

    private String version(String program) {
        var ask = Command.of(Tools.find(environment, program), "--version");
        return new LocalShell(Duration.ofSeconds(10)).run(ask).out();
    }

    /** Empty for a machine that is down, which the checks of the nodes report. */
    private Optional<Finding> faultTools(NodeSpec node) {
        var look = "command -v nft && command -v tc && modprobe --dry-run sch_netem";
        try {
            return lab.driver().shell(node).run(Command.of("/bin/sh", "-c", look)).succeeded()
                    ? Optional.empty()
                    : Optional.of(
                            Finding.note(
                                    node.name()
                                            + " lacks nft, tc or netem, which network faults need",
                                    "vagrant provision " + node.name()));
        } catch (MachineLost _) {
            return Optional.empty();
        }
    }

    /**
 * The Vagrantfile requests an x86-64-v3 CPU, but old QEMU versions omit AVX.
 */
    private Optional<Finding> emulatedLevel(Box box) {
        if (box.level() < 3 || !has(QEMU)) {
            return Optional.empty();
        }
        return QEMU_WITHOUT_AVX.matcher(version(QEMU)).find()
                ? Optional.of(
                        Finding.problem(
                                "box %s needs x86-64-v3, which this QEMU cannot emulate"
                                        .formatted(box.name()),
                                "install QEMU 7.2 or newer, or LAB_BOX=centos/stream9"))
                : Optional.empty();
    }

    private Optional<Finding> level(String box, int needed) {
        var cpu = Cpu.read(root.resolve("proc/cpuinfo"));
        if (!cpu.isKnown() || cpu.level() >= needed) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.problem(
                        "box %s needs an x86-64-v%d CPU, this one supports v%d"
                                .formatted(box, needed, cpu.level()),
                        cpu.level() == 2
                                ? "LAB_BOX=centos/stream9"
                                : "another machine, or --driver local"));
    }

    /**
 * VirtualBox allows few ranges for host-only networks; the host cannot reach any other network.
 */
    private Optional<Finding> virtualBoxNetwork() {
        var address = lab.lab().nodes().getFirst().vm();
        if (!chosen().equals(Box.VIRTUALBOX)) {
            return Optional.empty();
        }
        if (!HOST_ONLY.matcher(address).matches()) {
            return Optional.of(
                    Finding.note(
                            "VirtualBox: the network of %s is unreachable from this host; client ports"
                                            .formatted(address)
                                    + " are forwarded",
                            "LAB_NET=192.168.56 creates a reachable one"));
        }
        return Optional.of(allowed(root.resolve("etc/vbox/networks.conf"), address));
    }

    private static Finding allowed(Path file, String address) {
        var what = "VirtualBox: host-only network of " + address;
        try (var lines = Files.lines(file)) {
            var ranges = lines.map(String::strip).filter(line -> line.startsWith("*")).toList();
            boolean covers = ranges.stream().anyMatch(line -> Range.anyOf(line, address));
            return covers
                    ? Finding.ok(what)
                    : Finding.problem(
                            "%s: %s does not allow it".formatted(what, file),
                            "add the line: * %s0/24"
                                    .formatted(address.substring(0, address.lastIndexOf('.') + 1)));
        } catch (IOException _) { // without the file this range is allowed
            return Finding.ok(what);
        }
    }
}
