package turtlelab.node.app.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;

final class FlagParserTest {
    @Test
    void aFlagTakesOneOrTwoDashesAndItsValueAfterEqualsOrABlank() throws ConfigException {
        assertThat(value("name", "-name", "a")).isEqualTo("a");
        assertThat(value("name", "--name", "a")).isEqualTo("a");
        assertThat(value("name", "-name=a")).isEqualTo("a");
        assertThat(value("name", "--name=a=b")).isEqualTo("a=b");
        assertThat(value("name", "--name=a", "--name=b")).isEqualTo("b");
    }

    @Test
    void aBooleanValueNeedsEquals() throws ConfigException {
        assertThat(value("enable-v2", "--enable-v2")).isEqualTo("true");
        assertThat(value("enable-v2", "--enable-v2=F")).isEqualTo("F");
        assertThat(failure("--enable-v2", "false").getMessage())
                .isEqualTo("error verifying flags, 'false' is not a valid flag. See 'turtled --help'.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "--bogus|flag provided but not defined: -bogus",
                "---name|bad flag syntax: ---name",
                "--=x|bad flag syntax: --=x",
                "--election-timeout|flag needs an argument: -election-timeout",
                "--election-timeout=abc|invalid value \"abc\" for flag -election-timeout: parse error",
                "--snapshot-count=-1|invalid value \"-1\" for flag -snapshot-count: parse error",
                "--grpc-keepalive-min-time=5|invalid value \"5\" for flag -grpc-keepalive-min-time: parse error",
                "--enable-v2=maybe|invalid boolean value \"maybe\" for -enable-v2: parse error",
                "--initial-cluster-state=maybe|"
                        + "invalid value \"maybe\" for flag -initial-cluster-state: invalid value",
                "--listen-client-urls=foo|invalid value \"foo\" for flag -listen-client-urls:"
                        + " URL scheme must be http, https, unix, or unixs: foo",
                "--heartbeat-interval='5'|invalid value \"'5'\" for flag -heartbeat-interval:"
                        + " leave out the quotation marks, they count as part of the value (parse error)",
            })
    void aBadFlagIsRefusedWithUsageAndExitCode2(String arg, String message) {
        var failure = failure(arg);
        assertThat(failure).hasMessage(message);
        assertThat(failure.exitCode()).isEqualTo(2);
        assertThat(failure.showUsage()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"bogus, bogus", "-, -"})
    void anExtraArgumentIsRefusedWithExitCode1(String arg, String shown) {
        var failure = failure("--name=a", arg, "--name=b");
        assertThat(failure)
                .hasMessage("error verifying flags, '" + shown + "' is not a valid flag. See 'turtled --help'.");
        assertThat(failure.exitCode()).isEqualTo(1);
    }

    @Test
    void helpWinsOverWhatFollows() throws ConfigException {
        assertThat(FlagParser.parse(List.of("-h", "--bogus")).help()).isTrue();
        assertThat(FlagParser.parse(List.of("--help")).help()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("everyFlag")
    void everyDefaultIsAValueOfItsKind(NodeFlag flag) {
        assertThat(FlagValidator.parseError(flag.kind(), flag.defaultText())).isEmpty();
        assertThat(NodeFlags.ofVariable(flag.variable())).contains(flag);
    }

    static List<NodeFlag> everyFlag() {
        return List.copyOf(NodeFlags.all());
    }

    @Test
    void everyFlagOfEtcdIsKnown() {
        var etcds = """
                name data-dir wal-dir snapshot-count heartbeat-interval election-timeout
                initial-election-tick-advance listen-peer-urls listen-client-urls max-snapshots
                max-wals quota-backend-bytes backend-batch-interval backend-batch-limit max-txn-ops
                max-request-bytes max-concurrent-streams grpc-keepalive-min-time
                grpc-keepalive-interval grpc-keepalive-timeout initial-advertise-peer-urls
                initial-cluster initial-cluster-state initial-cluster-token advertise-client-urls
                discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name
                strict-reconfig-check pre-vote auto-compaction-retention auto-compaction-mode
                enable-v2 cert-file key-file client-cert-auth client-crl-file
                client-cert-allowed-hostname trusted-ca-file auto-tls peer-cert-file peer-key-file
                peer-client-cert-auth peer-trusted-ca-file peer-cert-allowed-cn
                peer-cert-allowed-hostname peer-auto-tls peer-crl-file cipher-suites cors
                host-whitelist auth-token bcrypt-cost auth-token-ttl enable-pprof metrics
                listen-metrics-urls logger log-outputs log-level proxy proxy-failure-wait
                proxy-refresh-interval proxy-dial-timeout proxy-write-timeout proxy-read-timeout
                experimental-initial-corrupt-check experimental-corrupt-check-time
                experimental-enable-v2v3 experimental-backend-bbolt-freelist-type
                experimental-enable-lease-checkpoint experimental-compaction-batch-limit
                experimental-peer-skip-client-san-verification
                experimental-watch-progress-notify-interval experimental-warning-apply-duration
                force-new-cluster debug log-package-levels config-file version
                """;
        var ours = NodeFlags.all().stream().map(NodeFlag::name).collect(Collectors.toSet());
        assertThat(ours).contains(etcds.strip().split("\\s+"));
    }

    private static String value(String name, String... args) throws ConfigException {
        var flag = NodeFlags.find(name).orElseThrow();
        return FlagParser.parse(List.of(args)).values().get(flag);
    }

    private static ConfigException failure(String... args) {
        return catchThrowableOfType(ConfigException.class, () -> FlagParser.parse(List.of(args)));
    }
}
