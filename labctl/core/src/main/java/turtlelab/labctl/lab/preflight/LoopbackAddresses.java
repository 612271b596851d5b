package turtlelab.labctl.lab.preflight;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import turtlelab.common.host.HostSystem;
import turtlelab.drivers.api.HostPorts;

/**
 * The loopback addresses of this machine. Linux has all of 127/8; macOS has 127.0.0.1 and its
 * configured aliases.
 *
 * @param has whether an address is available
 */
public record LoopbackAddresses(boolean isMac, Predicate<String> has) {

    private static final int ANY_PORT = 0;

    /** Those that this machine has now. */
    public static LoopbackAddresses ofThisMachine() {

        return new LoopbackAddresses(HostSystem.current() == HostSystem.MAC, it -> HostPorts.canListen(it, ANY_PORT));
    }

    /**
     * Requires all of these addresses.
     *
     * @throws turtlelab.drivers.exec.LabException with the command that adds the missing ones
     */
    public void check(List<String> addresses) {
        LabPreflight.requireNoProblems(problem(missing(addresses)).stream().toList());
    }

    /** Those of these addresses that this machine lacks. */
    List<String> missing(List<String> addresses) {
        return addresses.stream().filter(has.negate()).toList();
    }

    /**
     * A problem that lists the missing addresses and one command that adds them; empty for none.
     */
    Optional<Diagnostic> problem(List<String> addresses) {
        return addresses.isEmpty()
                ? Optional.empty()
                : Optional.of(Diagnostic.problem(
                        "this machine does not have " + String.join(", ", addresses),
                        isMac ? aliases(addresses) : "sudo ip link set lo up"));
    }

    private static String aliases(List<String> addresses) {
        if (addresses.size() == 1) {
            return "sudo ifconfig lo0 alias " + addresses.getFirst();
        }
        var prefix = prefix(addresses.getFirst());
        boolean areAlike = addresses.stream().allMatch(it -> prefix(it).equals(prefix));
        var start = areAlike ? prefix : "";
        return "sudo sh -c 'for a in %s; do ifconfig lo0 alias %s$a; done'"
                .formatted(
                        addresses.stream()
                                .map(it -> it.substring(start.length()))
                                .collect(Collectors.joining(" ")),
                        start);
    }

    private static String prefix(String address) {
        return address.substring(0, address.lastIndexOf('.') + 1);
    }
}
