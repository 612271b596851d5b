package turtlelab.node.app;

import java.util.Locale;

/** The version output: etcd's four lines, which tools parse, followed by turtled's. */
final class NodeVersion {

    /** The version when running outside a jar. */
    private static final String UNPACKED = "development";

    private NodeVersion() {}

    /** The version and commit of turtled, as in {@code 0.2.0+1a2b3c4d}. */
    static String own() {
        var version = NodeVersion.class.getPackage().getImplementationVersion();
        return version == null ? UNPACKED : version;
    }

    static String text(String etcdVersion) {
        return """
        etcd Version: %s
        Git SHA: Not provided (this is turtled, which speaks etcd's API)
        Go Version: none (Java %s)
        Go OS/Arch: %s/%s
        turtled Version: %s
        """.formatted(
                        etcdVersion,
                        Runtime.version(),
                        System.getProperty("os.name", "unknown").toLowerCase(Locale.ROOT),
                        System.getProperty("os.arch", "unknown"),
                        own());
    }
}
