package turtlelab.labctl.provider;

import java.util.Optional;
import java.util.Set;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.TargetResolver;
import turtlelab.labctl.lab.LiveLab;

/** The rules for the name of a new node. An existing node keeps its name, whatever it is. */
public final class NodeNames {

    /** A node's folder lies in the lab's, beside these entries. */
    private static final Set<String> STATE_FILES =
            Set.of("certs", "cloud-orders", "cloud-tag", "containers", "kept", "namespaces", "restoring", "ssh-config");

    private NodeNames() {}

    /** Why no new node can have this name; empty if one can. */
    static Optional<String> findObstacle(String name) {
        if (!NodeSpec.isValidName(name)) {
            return Optional.of("use a lower-case letter, then letters, digits and dashes");
        }
        if (TargetResolver.ROLES.contains(name)) {
            return Optional.of("that word selects nodes by their role, so choose another");
        }
        boolean isReserved = FaultSpec.isKeyword(name) || STATE_FILES.contains(name);
        return isReserved ? Optional.of("labctl reserves that word, so choose another") : Optional.empty();
    }

    /** Throws a {@link LabException} unless a new node can have this name. */
    public static void requireUsable(String name) {
        var obstacle = findObstacle(name);
        if (obstacle.isPresent()) {
            throw LabException.invalid("'%s' cannot name a node: %s".formatted(name, obstacle.get()));
        }
    }

    /** The same for a node that is added to this lab, whose named clients share the nodes' names in faults. */
    static void requireUsable(String name, LiveLab lab) {
        requireUsable(name);
        if (new ClientEndpoints(lab).names().contains(name)) {
            throw LabException.invalid("'%s' cannot name a node: a client of this lab has that name".formatted(name));
        }
    }
}
