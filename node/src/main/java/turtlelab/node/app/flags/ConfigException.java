package turtlelab.node.app.flags;

/** An invalid node configuration, with the message to print and the exit code. */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean usage;

    private ConfigException(String message, boolean usage) {
        super(message);
        this.usage = usage;
    }

    /** A flag that cannot be parsed: the usage follows, exit code 2, as Go's flag package does. */
    public static ConfigException badFlag(String message) {
        return new ConfigException(message, true);
    }

    /** Conflicting or unusable values: exit code 1. */
    public static ConfigException refused(String message) {
        return new ConfigException(message, false);
    }

    /** An error in the format of etcd's flag verification, with our own program name. */
    public static ConfigException verifying(String what) {
        return refused("error verifying flags, " + what + ". See 'turtled --help'.");
    }

    public boolean showUsage() {
        return usage;
    }

    public int exitCode() {
        return usage ? 2 : 1;
    }
}
