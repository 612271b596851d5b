package turtlelab.node.base;

/**
 * What a node reports about itself.
 *
 * @param version the etcd version, by which clients select features
 * @param extensiveMetrics whether the latency of RPCs is measured
 */
public record ServerInfo(String version, long quotaBytes, boolean extensiveMetrics) {
    /** The release of etcd that is the reference for behaviour. */
    public static final String REFERENCE_VERSION = "3.5.30";

    /** The stored cluster version once all members have been seen, equal in all releases. */
    public static final String STORED_CLUSTER_VERSION = "3.4.0";

    public static final ServerInfo DEFAULT = new ServerInfo(REFERENCE_VERSION, 2L << 30, false);

    /** The version without its patch level. */
    public String storageVersion() {
        return version.replaceFirst("\\d+$", "0");
    }

    /** The cluster version to report for the stored one. */
    public String clusterVersion(String stored) {
        return stored.equals(STORED_CLUSTER_VERSION) ? storageVersion() : stored;
    }
}
