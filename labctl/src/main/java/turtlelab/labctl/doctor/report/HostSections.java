package turtlelab.labctl.doctor.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/** The sections of a report that need no lab: system, programs, interfaces and variables. */
record HostSections(Map<String, String> environment) {
    private static final Duration PROGRAM_TIMEOUT = Duration.ofSeconds(30);

    /** For every driver: after a failed {@code vagrant up}, nothing says that VMs were wanted. */
    private static final List<String> QUERIES = List.of(
            "vagrant --version",
            "vagrant plugin list",
            "vagrant box list",
            "VBoxManage --version",
            "virsh --version",
            "qemu-system-x86_64 --version",
            "qemu-system-aarch64 --version",
            "packer --version",
            "ssh -V",
            "docker --version",
            "podman --version");

    private static final Map<String, String> NO_UPDATE_CHECK =
            Map.of("VAGRANT_CHECKPOINT_DISABLE", "1", "CHECKPOINT_DISABLE", "1");

    private static final Pattern RELEVANT =
            Pattern.compile("(LAB|LABCTL|ETCD|ETCDCTL|MGMT|ELASTIC_ETCD|VAGRANT|LIBVIRT|VBOX|PACKER|DOCKER"
                    + "|CONTAINER|AWS|MVNW)_.*|TURTLE.*|JAVA_HOME|JAVA_TOOL_OPTIONS"
                    + "|JDK_JAVA_OPTIONS|WSL_DISTRO_NAME|PATH|(?i:(https?|all|no)_proxy)");

    ReportSection system(String labctlVersion) {
        return new ReportSection("System", section -> {
            section.add("labctl " + labctlVersion);
            section.add("Java " + properties("java.runtime.version", "java.vendor", "java.home"));
            section.add(properties("os.name", "os.version", "os.arch"));
            section.add("CPUs: " + Runtime.getRuntime().availableProcessors());
            section.addSettingsFile(Path.of("/etc/os-release"));
            List.of("date -u", "getenforce").forEach(it -> query(section, it));
        });
    }

    private static String properties(String... names) {
        return String.join(
                ", ", List.of(names).stream().map(System::getProperty).toList());
    }

    /** One section for each program, so that a hanging one delays no other. */
    List<ReportSection> programs() {
        var sections = new ArrayList<ReportSection>();
        var missing = new ArrayList<String>();
        var names = QUERIES.stream()
                .map(it -> it.substring(0, it.indexOf(' ')))
                .distinct()
                .toList();
        for (var name : names) {
            var queries =
                    QUERIES.stream().filter(it -> it.startsWith(name + " ")).toList();
            if (isInstalled(name)) {
                sections.add(
                        new ReportSection("Program " + name, section -> queries.forEach(it -> query(section, it))));
            } else {
                missing.add(name);
            }
        }
        sections.add(new ReportSection("Not installed", it -> it.add(String.join(", ", missing))));
        return sections;
    }

    /** Fedora and CentOS have another {@code packer}, cracklib's, which would write files. */
    private boolean isInstalled(String program) {
        try {
            return HostTools.findMissing(environment, program).isEmpty()
                    && !Path.of(HostTools.find(environment, program))
                            .toRealPath()
                            .endsWith("cracklib-packer");
        } catch (IOException _) {
            return false;
        }
    }

    private void query(ReportSection section, String query) {
        var args = new ArrayList<>(List.of(query.split(" ", -1)));
        if (!isInstalled(args.getFirst())) {
            return;
        }
        args.set(0, HostTools.find(environment, args.getFirst()));
        // Outside the lab's folder: Vagrant would load the Vagrantfile, which may be what fails.
        var command = ShellCommand.of(args).with(NO_UPDATE_CHECK).in(Path.of("/"));
        section.addHeading(query);
        section.attempt(() -> section.addOutput(new LocalShell(PROGRAM_TIMEOUT).run(command)));
    }

    ReportSection network() {
        return new ReportSection("Host network", HostSections::addInterfaces);
    }

    /** Labs use IPv4 only. */
    private static void addInterfaces(ReportSection section) {
        try {
            for (var link : NetworkInterface.networkInterfaces().toList()) {
                var addresses = link.getInterfaceAddresses().stream()
                        .filter(it -> it.getAddress() instanceof Inet4Address)
                        .map(it -> it.getAddress().getHostAddress() + "/" + it.getNetworkPrefixLength())
                        .toList();
                section.add("%s %s %s".formatted(link.getName(), link.isUp() ? "up" : "down", addresses));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ReportSection variables() {
        return new ReportSection("Variables", this::addVariables);
    }

    private void addVariables(ReportSection section) {
        new TreeMap<>(environment).forEach((name, value) -> {
            if (RELEVANT.matcher(name).matches()) {
                section.addSettings(name + "=" + Printable.line(value.strip(), " "));
            }
        });
    }
}
