package turtlelab.labctl.cli.membership;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of elastic-etcd, with one dash or two, and its environment variables as fallbacks. */
final class JoinOptions {
    @Option(
            names = {"--discovery", "-discovery"},
            paramLabel = "URL",
            description = "The URL of a discovery token [ELASTIC_ETCD_DISCOVERY].")
    @Nullable
    String discovery;

    @Option(
            names = {"--discovery-srv", "-discovery-srv"},
            paramLabel = "DOMAIN",
            description = "Domain whose SRV records list the members.")
    @Nullable
    String domain;

    @Option(
            names = {"--discovery-srv-name", "-discovery-srv-name"},
            paramLabel = "NAME",
            description = "Look up _etcd-server-NAME.")
    String suffix = "";

    @Option(
            names = "--dns-server",
            paramLabel = "HOST:PORT",
            description = "Use this name server instead of the machine's.")
    @Nullable
    String dnsServer;

    @Option(
            names = {"--seeds", "-seeds"},
            split = ",",
            paramLabel = "URL",
            description = "Client URLs of some members.")
    List<String> seeds = List.of();

    @Option(
            names = {"--name", "-name"},
            paramLabel = "NAME",
            description = "The node's name [ELASTIC_ETCD_NAME].")
    @Nullable
    String name;

    @Option(
            names = {"--initial-advertise-peer-urls", "-initial-advertise-peer-urls"},
            paramLabel = "URLS",
            description = "The node's peer URLs (default: http://localhost:2380)"
                    + " [ELASTIC_ETCD_INITIAL_ADVERTISE_PEER_URLS].")
    @Nullable
    String peerUrls;

    @Option(
            names = {"--data-dir", "-data-dir"},
            paramLabel = "DIR",
            description = "The node's data dir (default: NAME.etcd) [ELASTIC_ETCD_DATA_DIR].")
    @Nullable
    String dataDir;

    @Option(
            names = {"--join-strategy", "-join-strategy"},
            paramLabel = "STRATEGY",
            description = "prepare: use a member entry added beforehand; add: add a member unless the cluster is"
                    + " full; replace: replace this node's old member,"
                    + " or one dead member of a full cluster; prune: remove all dead members first (default:"
                    + " replace) [ELASTIC_ETCD_JOIN_STRATEGY].")
    @Nullable
    String strategy;

    @Option(
            names = {"--cluster-size", "-cluster-size"},
            paramLabel = "N",
            description = "The maximum number of members; 0 is unlimited. The default, -1,"
                    + " reads it from the discovery URL [ELASTIC_ETCD_CLUSTER_SIZE].")
    @Nullable
    String clusterSize;

    @Option(
            names = {"--client-port", "-client-port"},
            paramLabel = "PORT",
            description = "Client port of members that publish none (default: 2379) [ELASTIC_ETCD_CLIENT_PORT].")
    @Nullable
    String clientPort;

    @Option(
            names = {"-v", "--v"},
            hidden = true)
    int verbosity;

    @Option(
            names = {"-logtostderr", "--logtostderr", "-alsologtostderr", "--alsologtostderr"},
            hidden = true)
    boolean[] logged = {};

    @Option(
            names = {
                "-vmodule",
                "--vmodule",
                "-log_dir",
                "--log_dir",
                "-stderrthreshold",
                "--stderrthreshold",
                "-log_backtrace_at",
                "--log_backtrace_at"
            },
            hidden = true)
    List<String> ignored = List.of();

    /** The number of discovery methods given as flags; each overrides the environment. */
    int methodCount() {
        return (discovery == null ? 0 : 1) + (domain == null ? 0 : 1) + (seeds.isEmpty() ? 0 : 1);
    }

    /** The flag, else its variable, else the default. */
    static String value(@Nullable String flag, String variable, String fallback, Map<String, String> environment) {
        return flag != null ? flag : environment.getOrDefault("ELASTIC_ETCD_" + variable, fallback);
    }
}
