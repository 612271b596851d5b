package turtlelab.labctl.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.drivers.vagrant.VagrantHome.OtherLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/**
 * Doctor checks of the machines' private network, by the rules of the Vagrantfile.
 *
 * @param address that of any machine
 * @param root the parent of {@code /etc}
 */
record VmNetworkChecks(String provider, String address, Path root) {

    /** The addresses that VirtualBox allows for host-only networks by default. */
    private static final Pattern HOST_ONLY = Pattern.compile("192\\.168\\.(5[6-9]|6[0-3])\\..*");

    List<Diagnostic> check(List<HostAddress> host, List<OtherLab> otherLabs) {
        var overlap = checkOtherLabs(otherLabs).orElseGet(() -> checkOverlap(host));
        if (!provider.equals(VagrantBox.VIRTUALBOX)) {
            return List.of(overlap);
        }
        if (isJoinedByHost()) {
            return List.of(overlap, checkAllowed(root.resolve("etc/vbox/networks.conf")));
        }
        var what = "VirtualBox: the network of %s is unreachable from this host".formatted(address);
        return List.of(
                overlap,
                Diagnostic.note(what + "; client ports are forwarded", "LAB_NET=192.168.56 creates a reachable one"));
    }

    private String prefix() {
        return address.substring(0, address.lastIndexOf('.') + 1);
    }

    private boolean isJoinedByHost() {
        return !provider.equals(VagrantBox.VIRTUALBOX)
                || HOST_ONLY.matcher(address).matches();
    }

    private Optional<Diagnostic> checkOtherLabs(List<OtherLab> labs) {
        for (var lab : labs) {
            var other = new VmNetworkChecks(lab.provider(), lab.network() + ".", root);
            if (isJoinedByHost() && other.isJoinedByHost() && other.prefix().equals(prefix())) {
                return Optional.of(Diagnostic.problem(
                        "network %s0/24: already in use by the lab in %s".formatted(prefix(), lab.folder()),
                        "choose another with LAB_NET; `vagrant up` names a free one"));
            }
        }
        return Optional.empty();
    }

    private Diagnostic checkOverlap(List<HostAddress> host) {
        var network = "network %s0/24".formatted(prefix());
        for (var other : host) {
            if (other.address().startsWith(prefix()) && !isOwnedByProvider(other)) {
                var what = "%s: already in use by interface %s".formatted(network, other.link());
                var free = prefix().equals("192.168.56.") ? "192.168.57" : "192.168.56";
                var fix = "choose another for a new lab: LAB_NET=" + free;
                return isJoinedByHost() ? Diagnostic.problem(what, fix) : Diagnostic.note(what, fix);
            }
        }
        return Diagnostic.ok(network + " is free");
    }

    /** The host's own end of a private network has the first address. */
    private boolean isOwnedByProvider(HostAddress other) {
        return isJoinedByHost()
                && other.address().equals(prefix() + "1")
                && (!provider.equals(VagrantBox.LIBVIRT) || other.link().startsWith("virbr"));
    }

    private Diagnostic checkAllowed(Path file) {
        var what = "VirtualBox: host-only network of " + address;
        try (var lines = Files.lines(file)) {
            var ranges = lines.map(String::strip)
                    .filter(line -> line.startsWith("*"))
                    .toList();
            boolean covers = ranges.stream().anyMatch(line -> CidrRange.anyContains(line, address));
            return covers
                    ? Diagnostic.ok(what)
                    : Diagnostic.problem(
                            "%s: %s does not allow it".formatted(what, file),
                            "add the line: * %s0/24".formatted(prefix()));
        } catch (IOException _) { // without the file this range is allowed
            return Diagnostic.ok(what);
        }
    }
}
