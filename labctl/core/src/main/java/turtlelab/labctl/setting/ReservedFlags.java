package turtlelab.labctl.setting;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The groups of flags that the lab sets itself, each with the reason why users cannot. */
enum ReservedFlags {
    ADDRESSES(
            "names, addresses and ports of nodes are set under `nodes:` and `ports:` in lab.yaml",
            "name",
            "listen-peer-urls",
            "listen-client-urls",
            "listen-client-http-urls",
            "initial-advertise-peer-urls",
            "advertise-client-urls"),
    TOKEN("it is `token:` in lab.yaml", "initial-cluster-token"),
    DATA("each node has its own data directory", "data-dir", "wal-dir"),
    FILES("labctl writes the settings of each node, see `labctl config`", "env-file", "config-file", "version"),
    MEMBERS(
            "the lab configures the membership, and every node is a member",
            "initial-cluster",
            "initial-cluster-state",
            "discovery-proxy",
            "proxy"),
    GATEWAY("labctl queries its nodes through the gateway", "enable-grpc-gateway"),
    RECOVERY("it would split the cluster at every start; pass it manually to one node, once", "force-new-cluster"),
    ENCRYPTION(
            "`labctl up --tls` creates and configures the certificates",
            "cert-file",
            "key-file",
            "client-cert-auth",
            "client-crl-file",
            "client-cert-allowed-hostname",
            "trusted-ca-file",
            "auto-tls",
            "client-cert-file",
            "client-key-file",
            "peer-client-cert-file",
            "peer-client-key-file",
            "peer-cert-file",
            "peer-key-file",
            "peer-client-cert-auth",
            "peer-trusted-ca-file",
            "peer-cert-allowed-cn",
            "peer-cert-allowed-hostname",
            "peer-auto-tls",
            "peer-crl-file");

    /** The flag groups with which nodes discover a cluster themselves. */
    private static final List<String> DISCOVERY_GROUPS = List.of("Discovery", "Joining", "Automatic");

    private final String reason;
    private final List<String> flags;

    ReservedFlags(String reason, String... flags) {
        this.reason = reason;
        this.flags = List.of(flags);
    }

    /** The explanation for a user who tries to set the flag. */
    String reason() {
        return reason;
    }

    /** The group that reserves this flag, if any. */
    static Optional<ReservedFlags> of(EtcdFlag flag) {
        return DISCOVERY_GROUPS.stream().anyMatch(flag.group()::startsWith)
                ? Optional.of(MEMBERS)
                : Stream.of(values())
                        .filter(it -> it.flags.contains(flag.name()))
                        .findFirst();
    }
}
