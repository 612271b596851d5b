package turtlelab.labctl.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class IgnoredEnvironmentTest {

    @Test
    void anIgnoredVariableIsReportedWithTheOptionThatWorks() {
        assertThat(warnings(Map.of("ETCD_QUOTA_BACKEND_BYTES", "16777216")))
                .isEqualTo("[ETCD_QUOTA_BACKEND_BYTES is not passed on to the nodes:"
                        + " use --set quota-backend-bytes=16777216]");
    }

    @Test
    void severalShareALine() {
        assertThat(warnings(Map.of(
                        "ETCD_LOG_LEVEL", "debug",
                        "ETCD_ELECTION_TIMEOUT", "5s",
                        "ETCD_NAME", "a",
                        "ETCD_DATA_DIR", "/x")))
                .isEqualTo("[ETCD_ELECTION_TIMEOUT, ETCD_LOG_LEVEL are not passed on to the nodes:"
                        + " use --set election-timeout=5s --set log-level=debug, ETCD_DATA_DIR,"
                        + " ETCD_NAME are not passed on to the nodes: the lab sets that itself]");
    }

    @Test
    void aTypoIsRecognized() {
        assertThat(warnings(Map.of("ETCD_QUOTA_BACKEND_BYTE", "1G"))).contains("use --set quota-backend-bytes=1G");
    }

    @Test
    void unrelatedVariablesAreSkipped() {
        assertThat(warnings(Map.of(
                        "ETCDCTL_API", "3",
                        "ETCD_VERSION", "v3.4.23",
                        "ETCD_PORT_2379_TCP_ADDR", "10.0.0.1",
                        "ETCD_SERVICE_HOST", "10.0.0.1",
                        "ETCD_LOG_LEVEL", "",
                        "TURTLED_HEAP", "1g")))
                .isEqualTo("[]");
    }

    @Test
    void aSettingAlreadyInEffectGetsNoWarning() {
        var environment = Map.of("ETCD_LOG_LEVEL", "debug");
        assertThat(IgnoredEnvironment.warnings(environment, LabSettings.NONE.with("log-level", "info")))
                .isEmpty();
    }

    private static String warnings(Map<String, String> environment) {
        return IgnoredEnvironment.warnings(environment, LabSettings.NONE).toString();
    }
}
