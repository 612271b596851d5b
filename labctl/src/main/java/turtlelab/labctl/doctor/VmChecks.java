package turtlelab.labctl.doctor;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.drivers.vagrant.VagrantFolder;
import turtlelab.drivers.vagrant.VagrantHome;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.render.SizeFormat;

/**
 * Doctor checks of what the {@code vagrant} driver needs to create VMs, apart from its programs.
 *
 * @param root the parent of {@code /proc} and {@code /etc}
 * @param host the host's addresses
 * @param arm whether the host's CPU is arm64
 */
record VmChecks(LiveLab lab, Map<String, String> environment, Path root, List<HostAddress> host, boolean arm) {

    private static final long MIB = 1024 * 1024;
    private static final String DEFAULT_MEMORY = "1024";
    private static final String QEMU = "qemu-system-x86_64";

    List<Diagnostic> findings() {
        if (!lab.spec().driver().equals(VagrantDriver.NAME)) {
            return List.of();
        }
        var findings = new ArrayList<Diagnostic>();
        findings.addAll(providerChecks().findings());
        findings.add(acceleration());
        findings.add(memory());
        findings.add(image());
        var address = lab.spec().nodes().getFirst().vm();
        findings.addAll(new VmNetworkChecks(chosenProvider(), address, root)
                .check(host, VagrantHome.of(environment).findOthers(machines())));
        if (lab.driver().hasExternalNodes()) {
            lab.spec().nodes().forEach(node -> faultTools(node).ifPresent(findings::add));
        }
        return findings;
    }

    private boolean has(String program) {
        return HostTools.findMissing(environment, program).isEmpty();
    }

    /** The provider that Vagrant will use. */
    private String chosenProvider() {
        var preferred = environment.getOrDefault(
                "VAGRANT_DEFAULT_PROVIDER", has("VBoxManage") ? VagrantBox.VIRTUALBOX : VagrantBox.LIBVIRT);
        return machines().provider().orElse(preferred);
    }

    private VagrantFolder machines() {
        return new VagrantFolder(lab.folder().path().resolveSibling(""));
    }

    private ProviderChecks providerChecks() {
        return new ProviderChecks(chosenProvider(), environment, root);
    }

    /** The environment, over the variables that existing machines were created with. */
    private Map<String, String> variables() {
        var variables = new HashMap<>(machines().variables().orElse(Map.of()));
        variables.putAll(environment);
        return variables;
    }

    private boolean isEmulated() {
        return "none".equals(variables().get("LAB_ACCELERATION"));
    }

    private Diagnostic acceleration() {
        var cpu = CpuInfo.read(root.resolve("proc/cpuinfo"));
        if (isEmulated()) {
            return chosenProvider().equals(VagrantBox.LIBVIRT)
                    ? Diagnostic.note("machines are emulated (LAB_ACCELERATION=none): slow", "")
                    : Diagnostic.problem(
                            "LAB_ACCELERATION=none: %s cannot emulate machines".formatted(chosenProvider()),
                            "VAGRANT_DEFAULT_PROVIDER=libvirt");
        }
        if (!cpu.isKnown()) {
            return Diagnostic.note("cannot detect hardware virtualization on this system", "");
        }
        return cpu.hasVirtualization()
                ? Diagnostic.ok("the CPU supports hardware virtualization")
                : Diagnostic.problem(
                        "the CPU lacks hardware virtualization (neither vmx nor svm)"
                                + (Files.exists(root.resolve("dev/kvm")) ? ", though there is a /dev/kvm" : ""),
                        "switch it on in the firmware; or LAB_ACCELERATION=none with libvirt, which is slow;"
                                + " or --driver local");
    }

    private Diagnostic memory() {
        var requested = variables().getOrDefault("LAB_MEMORY", DEFAULT_MEMORY);
        if (!requested.matches("[0-9]{3,6}")) {
            return Diagnostic.problem("LAB_MEMORY=" + requested, "use megabytes, at least 512");
        }
        long needed = lab.spec().nodes().size() * Long.parseLong(requested) * MIB;
        var free = available();
        if (free.isEmpty()) {
            return Diagnostic.note("machines need %s of memory".formatted(SizeFormat.of(needed)), "");
        }
        var what = "memory: machines need %s, %s available"
                .formatted(SizeFormat.of(needed), SizeFormat.of(free.getAsLong()));
        return free.getAsLong() >= needed
                ? Diagnostic.ok(what)
                : Diagnostic.problem(what, "close other programs, create fewer machines, or LAB_MEMORY=768");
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
        var box = VagrantBox.of(lab, variables(), chosenProvider(), arm);
        if (box.isEndOfLife()) {
            return Diagnostic.problem(
                    "box %s: no longer maintained".formatted(box.name()),
                    "box: centos/stream10 in lab.yaml, or LAB_BOX");
        }
        if (arm) {
            return box.source() == VagrantBox.Source.FALLBACK
                            && chosenProvider().equals(VagrantBox.LIBVIRT)
                    ? Diagnostic.problem(
                            "neither CentOS nor AlmaLinux has a box for libvirt on arm64",
                            "packer/build libvirt, or box: { url: URL } in lab.yaml")
                    : describe(box);
        }
        var tooOld = isEmulated() ? emulatedLevel(box) : level(box.name(), box.level());
        return tooOld.or(() -> virtualBoxLevel(box)).orElse(describe(box));
    }

    private static Diagnostic describe(VagrantBox box) {
        var what = "image: box " + box.name();
        return switch (box.source()) {
            case PACKER -> Diagnostic.ok("image: built by Packer (packer/output)");
            case URL -> Diagnostic.ok(what + "; `vagrant up` installs the programs");
            case FALLBACK -> Diagnostic.ok(what + ", since CentOS has none for this host");
            case REGISTRY ->
                Diagnostic.note(
                        what + " has no URL, and the public registry has closed",
                        "unless `vagrant box list` shows it: box: { url: URL } in lab.yaml");
        };
    }

    private Optional<Diagnostic> virtualBoxLevel(VagrantBox box) {
        if (box.level() < 3
                || !chosenProvider().equals(VagrantBox.VIRTUALBOX)
                || !providerChecks().isOlder("VBoxManage", "7.1.0")) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.note(
                "box %s may not boot on VirtualBox before 7.1".formatted(box.name()),
                "if so: install VirtualBox 7.1.12 or newer, or LAB_BOX=centos/stream9"));
    }

    /** Empty for a machine that is down, which the checks of the nodes report. */
    private Optional<Diagnostic> faultTools(NodeSpec node) {
        var probe = "command -v nft && command -v tc && modprobe --dry-run sch_netem";
        try {
            return lab.driver()
                            .shell(node)
                            .run(ShellCommand.of("/bin/sh", "-c", probe))
                            .succeeded()
                    ? Optional.empty()
                    : Optional.of(Diagnostic.note(
                            node.name() + " lacks nft, tc or netem, which network faults need",
                            "vagrant provision " + node.name()));
        } catch (MachineLostException _) {
            return Optional.empty();
        }
    }

    /** The Vagrantfile requests an x86-64-v3 CPU, but old QEMU versions omit AVX. */
    private Optional<Diagnostic> emulatedLevel(VagrantBox box) {
        if (box.level() < 3) {
            return Optional.empty();
        }
        return providerChecks().isOlder(QEMU, "7.2.0")
                ? Optional.of(Diagnostic.problem(
                        "box %s needs x86-64-v3, which this QEMU cannot emulate".formatted(box.name()),
                        "install QEMU 7.2 or newer, or LAB_BOX=centos/stream9"))
                : Optional.empty();
    }

    private Optional<Diagnostic> level(String box, int needed) {
        var cpu = CpuInfo.read(root.resolve("proc/cpuinfo"));
        if (!cpu.isKnown() || cpu.level() >= needed) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.problem(
                "box %s needs an x86-64-v%d CPU, this one supports v%d".formatted(box, needed, cpu.level()),
                cpu.level() == 2 ? "LAB_BOX=centos/stream9" : "another machine, or --driver local"));
    }
}
