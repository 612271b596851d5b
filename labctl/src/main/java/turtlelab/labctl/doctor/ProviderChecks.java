package turtlelab.labctl.doctor;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.preflight.Diagnostic;

/**
 * Doctor checks of Vagrant's provider: that it is installed, usable, and known to this Vagrant.
 *
 * @param root the parent of {@code /sys} and {@code /etc}
 */
record ProviderChecks(String provider, Map<String, String> environment, Path root) {

    private static final Pattern VERSION = Pattern.compile("(?m)(?:^| )([0-9]+[.][0-9]+[.][0-9]+)");

    /** The first Vagrant that accepts each VirtualBox. */
    private static final Map<String, String> VAGRANT_FOR_VIRTUALBOX =
            Map.of("7.0", "2.3.2", "7.1", "2.4.2", "7.2", "2.4.9");

    List<Diagnostic> findings() {
        return switch (provider) {
            case VagrantBox.VIRTUALBOX -> checkVirtualBox();
            case VagrantBox.LIBVIRT -> checkLibvirt();
            case "hyperv", "docker" ->
                List.of(Diagnostic.problem(
                        "provider %s: it creates no machines on a private network".formatted(provider),
                        "VAGRANT_DEFAULT_PROVIDER=virtualbox, or --driver local"));
            default -> List.of(Diagnostic.note("provider %s: untested".formatted(provider), ""));
        };
    }

    /** Whether the program is installed and reports a version below this one. */
    boolean isOlder(String program, String version) {
        return queryVersion(program).filter(it -> isBefore(it, version)).isPresent();
    }

    private List<Diagnostic> checkVirtualBox() {
        if (!has("VBoxManage")) {
            return List.of(Diagnostic.problem(
                    "provider: VirtualBox (VBoxManage) is not installed",
                    "install it, or unset VAGRANT_DEFAULT_PROVIDER"));
        }
        var findings = new ArrayList<>(List.of(Diagnostic.ok("provider: VirtualBox")));
        queryVersion("VBoxManage").flatMap(this::checkVagrantKnows).ifPresent(findings::add);
        for (var module : List.of("kvm_intel", "kvm_amd")) {
            if (Files.exists(root.resolve("sys/module").resolve(module))) {
                findings.add(Diagnostic.note(
                        "%s is loaded, which can keep VirtualBox from starting a machine".formatted(module),
                        "if so: sudo modprobe -r " + module));
            }
        }
        return findings;
    }

    private Optional<Diagnostic> checkVagrantKnows(String virtualBox) {
        var what = "this Vagrant does not support VirtualBox " + virtualBox;
        var series = virtualBox.substring(0, virtualBox.lastIndexOf('.'));
        var needed = VAGRANT_FOR_VIRTUALBOX.get(series);
        if (needed != null && isOlder("vagrant", needed)) {
            return Optional.of(Diagnostic.problem(what, "install Vagrant %s or newer".formatted(needed)));
        }
        if (!isBefore(virtualBox, "7.3.0") && isOlder("vagrant", "2.4.10")) {
            return Optional.of(Diagnostic.problem(what, "install VirtualBox 7.2"));
        }
        return Optional.empty();
    }

    private List<Diagnostic> checkLibvirt() {
        if (!has("virsh")) {
            return List.of(Diagnostic.problem(
                    "provider: neither VirtualBox (VBoxManage) nor libvirt (virsh) is installed",
                    "install VirtualBox, or apt install vagrant-libvirt libvirt-daemon-system"));
        }
        var found = Diagnostic.ok("provider: libvirt (vagrant plugin list must show vagrant-libvirt)");
        var user = environment.getOrDefault("USER", "root");
        if (user.equals("root") || !isOutsideLibvirtGroup(user)) {
            return List.of(found);
        }
        return List.of(
                found,
                Diagnostic.note(
                        user + " is not in the group libvirt, which may use qemu:///system",
                        "sudo usermod -aG libvirt %s, and log in again".formatted(user)));
    }

    private boolean isOutsideLibvirtGroup(String user) {
        try (var groups = Files.lines(root.resolve("etc/group"))) {
            return groups.filter(line -> line.startsWith("libvirt:"))
                    .map(line -> line.substring(line.lastIndexOf(':') + 1))
                    .anyMatch(members -> !List.of(members.split(",", -1)).contains(user));
        } catch (IOException _) { // not Linux
            return false;
        }
    }

    private boolean has(String program) {
        return HostTools.findMissing(environment, program).isEmpty();
    }

    private Optional<String> queryVersion(String program) {
        if (!has(program)) {
            return Optional.empty();
        }
        var command = ShellCommand.of(HostTools.find(environment, program), "--version");
        var found = VERSION.matcher(
                new LocalShell(Duration.ofSeconds(30)).run(command).out());
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    private static boolean isBefore(String version, String other) {
        return Version.parse(version).compareTo(Version.parse(other)) < 0;
    }
}
