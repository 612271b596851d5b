package turtlelab.labctl.setting;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Flags that a lab gives to its nodes by itself, and why nobody else can. */
enum OwnAffair {
    ADDRESSES(
            "names, addresses and ports of nodes stand under `nodes:` and `ports:` in lab.yaml",
            "name",
            "listen-peer-urls",
            "listen-client-urls",
            "initial-advertise-peer-urls",
            "advertise-client-urls"),
    TOKEN("it is `token:` in lab.yaml", "initial-cluster-token"),
    DATA("each node has a folder of its own for its data", "data-dir", "wal-dir"),
    FILES(
            "labctl writes the settings of each node, see `labctl config`",
            "env-file",
            "config-file",
            "version"),
    MEMBERS(
            "the lab tells its nodes who is a member, and all are",
            "initial-cluster",
            "initial-cluster-state",
            "discovery-proxy",
            "proxy"),
    GATEWAY("labctl asks its nodes through the gateway", "enable-grpc-gateway"),
    RECOVERY(
            "it would tear the cluster apart at every start; give it to one node, once, by hand",
            "force-new-cluster"),
    ENCRYPTION(
            "`labctl up --tls` makes certificates and names them",
            "cert-file",
            "key-file",
            "client-cert-auth",
            "client-crl-file",
            "client-cert-allowed-hostname",
            "trusted-ca-file",
            "auto-tls",
            "peer-cert-file",
            "peer-key-file",
            "peer-client-cert-auth",
            "peer-trusted-ca-file",
            "peer-cert-allowed-cn",
            "peer-cert-allowed-hostname",
            "peer-auto-tls",
            "peer-crl-file");

    /** Groups of flags by which nodes find a cluster themselves. */
    private static final List<String> FINDING = List.of("Discovery", "Joining", "Automatic");

    private final String reason;
    private final List<String> flags;

    OwnAffair(String reason, String... flags) {
        this.reason = reason;
        this.flags = List.of(flags);
    }

    /** What a user is told who wants to set it. */
    String reason() {
        return reason;
    }

    /** The affair that this flag belongs to, if it is one. */
    static Optional<OwnAffair> of(Flag flag) {
        return FINDING.stream().anyMatch(flag.group()::startsWith)
                ? Optional.of(MEMBERS)
                : Stream.of(values()).filter(it -> it.flags.contains(flag.name())).findFirst();
    }
}
