package turtlelab.drivers.netns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.host.ProcFs;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.exec.LabException;

/** A check that this host can run the netns driver. */
public final class NetnsPreflight {

    private static final Path NAMESPACES = Path.of("/run/netns");

    private NetnsPreflight() {}

    /**
     * Returns an unmet requirement with its fix; empty if all are met.
     *
     * @param environment supplies the {@code PATH} to search
     */
    public static Optional<String> unmetRequirement(Map<String, String> environment) {
        if (!Files.exists(ProcFs.ofSelf("ns/net"))) {
            return Optional.of("network namespaces need Linux: use --driver local");
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("network namespaces need root: use sudo, or --driver local");
        }
        var name = insideIpNetnsExec();
        if (name.isPresent()) {
            return Optional.of(("`ip netns exec` hides the lab's namespaces from other processes:"
                            + " enter with `nsenter --net=%s/%s` instead")
                    .formatted(NAMESPACES, name.get()));
        }
        return HostTools.findMissing(environment, "ip", "nsenter");
    }

    /**
     * Checks that namespaces can be created.
     *
     * @throws LabException with the fix
     */
    static void check() {
        var unmetRequirement = unmetRequirement(System.getenv());
        if (unmetRequirement.isPresent()) {
            throw LabException.invalid("driver netns: " + unmetRequirement.get());
        }
    }

    /**
     * The namespace's name if labctl runs under {@code ip netns exec NAME}, which gives it a
     * private view of {@code /run/netns}. Detected by the {@code /sys} mounted under that name.
     */
    private static Optional<String> insideIpNetnsExec() {
        try (var mounts = Files.lines(ProcFs.ofSelf("mountinfo"))) {
            return mounts.filter(line -> line.contains(" / /sys "))
                    .map(line -> line.replaceFirst(".* - sysfs (\\S+) .*", "$1"))
                    .filter(name -> name.matches("[\\w.-]+"))
                    .filter(name -> Files.exists(NAMESPACES.resolve(name)))
                    .findFirst();
        } catch (IOException _) { // no mountinfo: assume it does not
            return Optional.empty();
        }
    }
}
