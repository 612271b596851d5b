package turtlelab.node.app.flags;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;
import turtlelab.node.app.NodeConfig;

/** etcd's YAML file, with the keys and values of its samples among others. */
final class ConfigFileTest {
    @TempDir
    Path folder;

    @Test
    void etcdsSampleMakesANode() throws Exception {
        var settings = read(sample());
        var config = NodeConfig.of(settings);
        assertThat(config.directories().data()).isEqualTo(Path.of("default.etcd"));
        assertThat(config.behaviour().timing().snapshotCount()).isEqualTo(10_000);
        assertThat(config.behaviour().strictReconfigCheck()).isFalse();
        assertThat(settings.text("cipher-suites"))
                .startsWith("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,")
                .endsWith(",TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
        assertThat(settings.warnings())
                .filteredOn(it -> !it.endsWith("it has no effect"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileOfWindowsReadsTheSame(String encoding) throws Exception {
        var plain = values(read(sample()));
        Files.writeString(file(), "\uFEFF" + sample().replace("\n", "\r\n"), Charset.forName(encoding));
        assertThat(values(settings(Map.of(), "--config-file=" + file()))).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    grpc-keepalive-timeout: 5000000000   | grpc-keepalive-timeout | 5000000000ns
                    grpc-keepalive-timeout: 5s           | grpc-keepalive-timeout | 5s
                    quota-backend-bytes: 8.589934592e+09 | quota-backend-bytes    | 8589934592
                    snapshot-count: 10_000               | snapshot-count         | 10000
                    snapshot-count: 010                  | snapshot-count         | 8
                    snapshot-count: 0x10                 | snapshot-count         | 16
                    enable-v2: no                        | enable-v2              | false
                    Name: 007                            | name                   | 007
                    name: a~name: b                      | name                   | b
                    host-whitelist: [a, b]               | host-whitelist         | a,b
                    {"name": "json"}                     | name                   | json
                    name: &n a~data-dir: *n              | data-dir               | a
                    x: &x {name: a}~<<: *x               | name                   | a
                    client-transport-security:~ key-file: k | key-file            | k
                    peer-transport-security:~ key-file: k   | peer-key-file       | k
                    peer-transport-security:~ allowed-cn: [n] | peer-cert-allowed-cn | n
                    PeerTLSInfo:~ CRLFile: c             | peer-crl-file          | c
                    """)
    void valuesAreReadAsYamlMeansThem(String text, String flag, String value) throws Exception {
        assertThat(read(text.replace('~', '\n')).text(flag)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    election-timeout: 5s         | without a unit
                    grpc-keepalive-timeout: soon | a number of nanoseconds
                    enable-v2: maybe             | write true or false
                    initial-cluster-state: old   | write new or existing
                    listen-peer-urls: a          | URL scheme must be
                    data-dir: [a, b]             | one value, not a list
                    data-dir: {a: b}             | after the colon
                    peer-cert-file: c            | cert-file, indented below peer-transport-security
                    peer-transport-security: c   | write its keys below it
                    data-dir: "open              | is not closed
                    data-dir: *nobody            | write the value itself
                    """)
    void anErrorIsReportedWithItsLineAndTheFix(String line, String fix) {
        assertThatThrownBy(() -> read("name: a\n" + line + "\n"))
                .hasMessageStartingWith(file() + ":2: ")
                .hasMessageContaining(fix);
    }

    @Test
    void conflictingValuesAreReportedWithTheirLines() {
        assertThatThrownBy(() -> NodeConfig.of(read("name: a\nelection-timeout: 300\n")))
                .hasMessageContaining("should be at least as 5 times")
                .hasMessageEndingWith("\n" + file() + ":2: election-timeout is set here");
    }

    @Test
    void aMisspeltKeyIsAWarningWithWhatWasMeant() throws Exception {
        assertThat(read("data_dir: a\npeer-transport-security:\n  keyfile: k\n").warnings())
                .containsExactly(
                        file() + ":1: unrecognized key data_dir: did you mean data-dir?",
                        file() + ":3: unrecognized key peer-transport-security.keyfile: did you mean key-file?");
    }

    @Test
    void flagsAndVariablesBesideItAreIgnoredAndNamed() throws Exception {
        Files.writeString(file(), "name: file\n");
        var environment = Map.of("ETCD_NAME", "variable", "ETCD_MAX_TXN_OPS", "odd");
        var settings = settings(environment, "--name=flag", "--wal-dir=w", "--config-file=" + file());
        assertThat(values(settings)).isEqualTo(Map.of("name", "file"));
        assertThat(settings.warnings()).singleElement().asString().contains("(name, wal-dir, max-txn-ops)");
    }

    @Test
    void theEnvironmentOrItsFileMayNameIt() throws Exception {
        Files.writeString(file(), "name: file\n");
        var lines = Files.writeString(folder.resolve("env"), "ETCD_CONFIG_FILE=" + file());
        assertThat(settings(Map.of("ETCD_CONFIG_FILE", file().toString())).text("name"))
                .isEqualTo("file");
        assertThat(settings(Map.of(), "--env-file=" + lines).text("name")).isEqualTo("file");
    }

    @Test
    void theAdvertisedUrlMayBeLeftOutUnlessItWouldBeAGuess() throws Exception {
        var config = NodeConfig.of(read("listen-client-urls: http://127.0.0.1:2479"));
        assertThat(config.urls().advertiseClient()).hasToString("http://localhost:2379");
        assertThatThrownBy(() -> NodeConfig.of(read("listen-client-urls: http://0.0.0.0:2379")))
                .hasMessageContaining("--advertise-client-urls is required");
    }

    @Test
    void aSnapshotCountOfZeroIsTheDefault() throws Exception {
        var config = NodeConfig.of(read("snapshot-count: 0"));
        assertThat(config.behaviour().timing().snapshotCount()).isEqualTo(100_000);
    }

    private static Map<String, String> values(FlagSettings settings) {
        var values = new HashMap<String, String>();
        NodeFlags.all().stream()
                .map(NodeFlag::name)
                .filter(settings::isGiven)
                .forEach(it -> values.put(it, settings.text(it)));
        return values;
    }

    private static String sample() throws IOException {
        try (var in = requireNonNull(ConfigFileTest.class.getResourceAsStream("sample.yml"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private Path file() {
        return folder.resolve("etcd.yml");
    }

    private FlagSettings read(String text) throws Exception {
        return settings(Map.of(), "--config-file=" + Files.writeString(file(), text));
    }

    private static FlagSettings settings(Map<String, String> environment, String... args) throws ConfigException {
        return FlagSettings.of(FlagParser.parse(List.of(args)).values(), environment);
    }
}
