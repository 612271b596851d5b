package turtlelab.drivers.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.regex.Pattern;

/**
 * A node declared in {@code lab.yaml}: its name, its loopback address as a local process ({@code
 * local}) and its address as a separate machine ({@code vm}).
 *
 * @param sharedPort 0, unless the host lacks the address {@code local}. The node then listens on 127.0.0.1: for clients
 *     on this port, and for peers on the next
 */
public record NodeSpec(
        @JsonProperty(required = true) String name,
        @JsonProperty(required = true) String local,
        @JsonProperty(required = true) String vm,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int sharedPort) {

    /** The one loopback address that every host has. */
    public static final String SHARED_ADDRESS = "127.0.0.1";

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,62}");
    private static final Pattern BYTE = Pattern.compile("[0-9]{1,3}");

    public NodeSpec {
        if (!isValidName(name)) {
            throw new IllegalArgumentException(
                    "node name '%s': use a lower-case letter, then letters, digits and dashes".formatted(name));
        }
        checkAddress(name, local);
        checkAddress(name, vm);
        if (!local.startsWith("127.")) {
            throw new IllegalArgumentException(
                    "node %s: local address %s is not a loopback address (127.x.y.z)".formatted(name, local));
        }
    }

    /** A node with a loopback address of its own. */
    public NodeSpec(String name, String local, String vm) {
        this(name, local, vm, 0);
    }

    /** Whether the name fits a host name and a folder. */
    public static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    public NodeSpec withName(String other) {
        return new NodeSpec(other, local, vm, sharedPort);
    }

    public NodeSpec withSharedPort(int port) {
        return new NodeSpec(name, local, vm, port);
    }

    public boolean sharesAddress() {
        return sharedPort != 0;
    }

    /** The address that the node binds as a local process. */
    public String boundAddress() {
        return sharesAddress() ? SHARED_ADDRESS : local;
    }

    private static void checkAddress(String name, String address) {
        var parts = address.split("\\.", -1);
        boolean valid = parts.length == 4;
        for (var part : parts) {
            valid = valid && BYTE.matcher(part).matches() && Integer.parseInt(part) <= 255;
        }
        if (!valid) {
            throw new IllegalArgumentException("node %s: '%s' is not an IPv4 address".formatted(name, address));
        }
    }
}
