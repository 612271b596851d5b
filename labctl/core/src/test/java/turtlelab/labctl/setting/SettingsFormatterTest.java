package turtlelab.labctl.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The same settings as YAML and as flags. */
class SettingsFormatterTest {

    private static final Map<String, String> VARIABLES = new TreeMap<>(Map.of(
            "ETCD_CIPHER_SUITES", "A,B",
            "ETCD_DATA_DIR", "/it's \"here\"",
            "ETCD_GRPC_KEEPALIVE_TIMEOUT", "5s",
            "ETCD_MAX_TXN_OPS", "010",
            "ETCD_NAME", "007",
            "ETCD_PEER_CLIENT_CERT_AUTH", "1",
            "ETCD_PEER_CRL_FILE", "crl",
            "NAME", "of somebody else"));

    @Test
    void yamlHasTheTypesAndSectionsThatEtcdInsistsOn() {
        assertThat(SettingsFormatter.yaml(VARIABLES)).isEqualToNormalizingNewlines("""
                        cipher-suites: ["A", "B"]
                        data-dir: "/it's \\"here\\""
                        grpc-keepalive-timeout: 5000000000
                        max-txn-ops: 10
                        name: "007"
                        enable-grpc-gateway: true
                        peer-transport-security:
                          client-cert-auth: true
                        PeerTLSInfo:
                          CRLFile: "crl"
                        """);
    }

    @Test
    void flagsAreQuotedForAShell() {
        assertThat(SettingsFormatter.flags(VARIABLES))
                .startsWith("--cipher-suites=A,B '--data-dir=/it'\\''s \"here\"' --grpc")
                .doesNotContain("somebody");
    }
}
