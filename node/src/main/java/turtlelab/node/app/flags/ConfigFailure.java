package turtlelab.node.app.flags;

/**
 * An invalid node configuration, with the message to print and the exit code.
 */
public final class ConfigFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean usage;

    private ConfigFailure(String message, boolean usage) {
        super(message);
        this.usage = usage;
    }

    /** A flag that cannot be parsed: the usage follows, exit code 2, as Go's flag package does. */
    public static ConfigFailure badFlag(String message) {
        return new ConfigFailure(message, true);
    }

    /**
 * Conflicting or unusable values: exit code 1.
 */
    public static ConfigFailure refused(String message) {
        return new ConfigFailure(message, false);
    }

    /**
 * An error in the format of etcd's flag verification, with our own program name.
 */
    public static ConfigFailure verifying(String what) {
        return refused("error verifying flags, " + what + ". See 'turtled --help'.");
    }

    public boolean showUsage() {
        return usage;
    }

    public int exitCode() {
        return usage ? 2 : 1;
    }
}
