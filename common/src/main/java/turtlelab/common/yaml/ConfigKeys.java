package turtlelab.common.yaml;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The mapping of flags to keys of etcd's configuration file. A key has its flag's name, except that
 * TLS flags are in sections, written as a dotted path: {@code peer-transport-security.cert-file}.
 */
public final class ConfigKeys {
    private static final String CLIENT = "client-transport-security.";
    private static final String PEER = "peer-transport-security.";

    /** etcd 3.4 has no dedicated keys for some flags, but accepts its struct field names. */
    private static final String CLIENT_FIELD = "ClientTLSInfo.";

    private static final String PEER_FIELD = "PeerTLSInfo.";

    /** If a flag has two paths, etcd 3.4 reads the first. */
    private static final List<Key> IN_SECTIONS = List.of(
            new Key("cert-file", CLIENT + "cert-file"),
            new Key("key-file", CLIENT + "key-file"),
            new Key("client-cert-auth", CLIENT + "client-cert-auth"),
            new Key("trusted-ca-file", CLIENT + "trusted-ca-file"),
            new Key("auto-tls", CLIENT + "auto-tls"),
            new Key("client-crl-file", CLIENT_FIELD + "CRLFile"),
            new Key("client-cert-allowed-hostname", CLIENT_FIELD + "AllowedHostname"),
            new Key("client-cert-allowed-hostname", CLIENT + "allowed-hostname"),
            new Key("client-cert-file", CLIENT + "client-cert-file"),
            new Key("client-key-file", CLIENT + "client-key-file"),
            new Key("peer-client-cert-file", PEER + "client-cert-file"),
            new Key("peer-client-key-file", PEER + "client-key-file"),
            new Key("peer-cert-file", PEER + "cert-file"),
            new Key("peer-key-file", PEER + "key-file"),
            new Key("peer-client-cert-auth", PEER + "client-cert-auth"),
            new Key("peer-trusted-ca-file", PEER + "trusted-ca-file"),
            new Key("peer-auto-tls", PEER + "auto-tls"),
            new Key("peer-crl-file", PEER_FIELD + "CRLFile"),
            new Key("peer-cert-allowed-cn", PEER_FIELD + "AllowedCN"),
            new Key("peer-cert-allowed-cn", PEER + "allowed-cn"),
            new Key("peer-cert-allowed-hostname", PEER_FIELD + "AllowedHostname"),
            new Key("peer-cert-allowed-hostname", PEER + "allowed-hostname"),
            new Key("experimental-peer-skip-client-san-verification", PEER_FIELD + "SkipClientSANVerify"));

    private static final Set<String> LISTS = Set.of("cipher-suites", "log-output", "log-outputs");

    private record Key(String flag, String path) {}

    private ConfigKeys() {}

    /** The path at which etcd 3.4 reads this flag. */
    public static String pathOf(String flag) {
        return IN_SECTIONS.stream()
                .filter(it -> it.flag.equals(flag))
                .map(Key::path)
                .findFirst()
                .orElse(flag);
    }

    /** The flag at this path in a section; case-insensitive, as in etcd. */
    public static Optional<String> flagAt(String path) {
        return IN_SECTIONS.stream()
                .filter(it -> it.path.equalsIgnoreCase(path))
                .map(Key::flag)
                .findFirst();
    }

    /** All paths inside sections. */
    public static List<String> paths() {
        return IN_SECTIONS.stream().map(Key::path).toList();
    }

    /** Whether etcd expects a YAML list for this flag; other lists are comma-separated strings. */
    public static boolean isList(String flag) {
        return LISTS.contains(flag);
    }
}
