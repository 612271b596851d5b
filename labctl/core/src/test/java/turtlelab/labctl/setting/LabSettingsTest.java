package turtlelab.labctl.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabSettingsTest {

    @ParameterizedTest
    @CsvSource({
        "quota-backend-bytes,       16M,      16777216",
        "quota-backend-bytes,       16 mb,    16777216",
        "quota-backend-bytes,       2GiB,     2147483648",
        "quota-backend-bytes,       1.5g,     1610612736",
        "quota-backend-bytes,       16777216, 16777216",
        "quota-backend-bytes,       -1,       -1",
        "max-request-bytes,         512k,     524288",
        "election-timeout,          2s,       2000",
        "election-timeout,          2000,     2000",
        "heartbeat-interval,        50ms,     50",
        "auth-token-ttl,            5m,       300",
        "auto-compaction-retention, 1h,       1h",
        "auto-compaction-retention, 1000,     1000",
        "grpc-keepalive-interval,   1h30m,    1h30m",
        "log-level,                 DEBUG,    debug",
        "enable-v2,                 no,       false",
        "snapshot-count,            500,      500",
        "cors,                      http://a.org, http://a.org",
        "ETCD_MAX_TXN_OPS,          64,       64",
        "--max-txn-ops,             64,       64",
    })
    void aValueMayBeWrittenAsPeopleWriteIt(String flag, String written, String etcds) {
        assertThat(new LabSettings(Map.of(flag, written)).variables("a").values())
                .containsExactly(etcds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    quota-backend-bytes       | lots    | is invalid: use 16M, 2GiB
                    quota-backend-bytes       | 16X     | is invalid: use 16M
                    quota-backend-bytes       | ''      | no value: use 16M
                    quota-backend-bytes       | 99999999T | is invalid
                    quota-backend-bytes       | -16M    | is invalid
                    election-timeout          | soon    | use 500ms, 1s, or a number of milliseconds
                    heartbeat-interval        | 0       | is invalid
                    log-level                 | loud    | use debug, info, warn
                    enable-v2                 | maybe   | use true or false
                    auto-compaction-retention | 7d      | use 10m, 1h, or a number
                    cors                      | a.org   | http://HOST:PORT
                    """)
    void anInvalidValueIsRejectedWithExamples(String flag, String value, String why) {
        assertRefused(flag, value, why);
    }

    @ParameterizedTest
    @CsvSource({
        "quota-backend-byte,   did you mean quota-backend-bytes?",
        "quota,                did you mean quota-backend-bytes?",
        "electiontimeout,      did you mean election-timeout?",
        "ETCD_LOGLEVEL,        did you mean log-level?",
        "frobnicate-the-disk,  `turtled --help` lists them",
    })
    void anUnknownFlagIsRefusedWithTheNearest(String flag, String hint) {
        assertRefused(flag, "1", hint);
    }

    @ParameterizedTest
    @CsvSource({
        "name,                  lab.yaml",
        "listen-client-urls,    `ports:`",
        "data-dir,              its own data directory",
        "initial-cluster,       the membership",
        "initial-cluster-token, `token:`",
        "discovery-srv,         the membership",
        "seeds,                 the membership",
        "force-new-cluster,     split the cluster",
        "cert-file,             up --tls",
    })
    void aReservedFlagIsRejectedWithTheReason(String flag, String reason) {
        assertRefused(flag, "x", reason);
    }

    private static void assertRefused(String flag, String value, String why) {
        assertThatThrownBy(() -> new LabSettings(Map.of(flag, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @Test
    void conflictingValuesAreRejected() {
        assertConflict("five times", "election-timeout", "400ms");
        assertConflict("50s at most", "election-timeout", "2m");
        assertConflict("a number of revisions", "auto-compaction-retention", "1h", "auto-compaction-mode", "revision");
        var slow = new LabSettings(Map.of("election-timeout", "5s", "heartbeat-interval", "1s"));
        assertThatCode(() -> slow.check("a")).doesNotThrowAnyException();
    }

    private static void assertConflict(String why, String... args) {
        var all = new HashMap<String, String>();
        for (int i = 0; i < args.length; i += 2) {
            all.put(args[i], args[i + 1]);
        }
        assertThatThrownBy(() -> new LabSettings(all).check("a")).hasMessageContaining(why);
    }

    @Test
    void withoutAValueItIsTheDefaultAgain() {
        var settings = LabSettings.NONE.with("quota-backend-bytes", "16M").with("log-level", "warn");
        assertThat(settings).hasToString("quota-backend-bytes=16M log-level=warn");
        assertThat(settings.with("ETCD_QUOTA_BACKEND_BYTES", "")).hasToString("log-level=warn");
    }

    @Test
    void aNodeSettingOverridesTheLabWideOne() {
        var settings = LabSettings.NONE
                .with("log-level", "warn")
                .with("turtle2:ETCD_LOG_LEVEL", "debug")
                .with("turtle2:max-txn-ops", "7");
        assertThat(settings).hasToString("log-level=warn turtle2:log-level=debug turtle2:max-txn-ops=7");
        assertThat(settings.of("turtle2")).hasToString("log-level=debug max-txn-ops=7");
        assertThat(settings.of("turtle1")).hasToString("log-level=warn");
    }
}
