package turtlelab.labctl.cli.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp;
import turtlelab.labctl.discovery.DiscoveryServer;
import turtlelab.labctl.discovery.DiscoveryTokenStore;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/** Where {@code labctl join} takes its settings from. */
class JoinCommandTest {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();
    private DiscoveryServer service;
    private String token;

    @BeforeEach
    void open() throws Exception {
        var settings = new DiscoveryTokenStore.Settings(Duration.ofHours(1), Duration.ZERO);
        service = DiscoveryServer.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                "",
                new DiscoveryTokenStore(settings, Clock.SYSTEM),
                DiscoveryServer.Faults.NONE,
                Clock.SYSTEM);
        token = SimpleHttp.send(SimpleHttp.Request.get(service.url() + "/new?size=3"), TIMEOUT)
                .body();
    }

    @AfterEach
    void close() {
        service.close();
        driver.close();
    }

    @Test
    void elasticEtcdsEnvironmentIsEnough() {
        var labctlRun = join(environment());
        assertThat(labctlRun.exitCode()).as(labctlRun.err()).isZero();
        assertThat(labctlRun.out()).isEqualTo("""
                        ETCD_INITIAL_CLUSTER_STATE="new"
                        ETCD_INITIAL_ADVERTISE_PEER_URLS="http://127.0.0.11:2380"
                        ETCD_DISCOVERY="%s"
                        ETCD_NAME="n1"
                        ETCD_DATA_DIR="%s"
                        """.formatted(token, folder.resolve("n1.data")));
    }

    @Test
    void aFlagOverridesTheEnvironment() {
        var labctlRun = join(environment(), "--name=n2", "-o", "flags");
        assertThat(labctlRun.exitCode()).as(labctlRun.err()).isZero();
        assertThat(labctlRun.out()).contains(" -name=n2 ").doesNotContain("n1 ");
    }

    @Test
    void anInvalidEnvironmentVariableIsNamed() {
        assertRefused("ELASTIC_ETCD_JOIN_STRATEGY", "x", "invalid join strategy \"x\"");
        assertRefused("ELASTIC_ETCD_CLUSTER_SIZE", "many", "--cluster-size: \"many\" is no");
        assertRefused("ELASTIC_ETCD_CLIENT_PORT", "70000", "--client-port: use 1 to 65535");
        assertRefused("ELASTIC_ETCD_NAME", "", "name must be set");
        assertRefused("ELASTIC_ETCD_INITIAL_ADVERTISE_PEER_URLS", "", "at least of one url");
    }

    /** In elastic-etcd's order: each line supplies one more setting than the one before. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "-o x --join-strategy=y|name must be set",
                "--name=n -o x --initial-advertise-peer-urls=|must consist at least of one url",
                "--name=n -o x --join-strategy=y|discovery-url must be set: give --discovery,",
                "--name=n -o x --discovery=http://h|invalid discovery url \"http://h\"",
                "--name=n -o x --discovery=ftp://h/t|discovery url must use http or https scheme",
                "--name=n --join-strategy=y -o x --discovery=http://h/t|invalid output format \"x\":"
                        + " use env, dropin, flags or json",
                "--name=n --join-strategy=y --discovery=http://h/t|invalid join strategy \"y\""
                        + ": use prepare, add, replace or prune",
                "--name=n --discovery=http://h/t --seeds=http://h:1|--seeds: give one of them",
                "--name=n --discovery-srv=h --seeds=http://h:1|--seeds: give one of them"
            })
    void whatIsMissingIsNamedInTheOrderOfTheOriginal(String args, String why) {
        var labctlRun = join(Map.of(), args.split(" "));
        assertThat(labctlRun.exitCode()).isEqualTo(1);
        assertThat(labctlRun.err()).contains(why);
        assertThat(labctlRun.out()).isEmpty();
    }

    @Test
    void oneDashIsAsGoodAsTwo() {
        var labctlRun = join(
                Map.of(),
                "-name=n3",
                "-discovery=" + token + "/",
                "-initial-advertise-peer-urls=http://127.0.0.13:2380",
                "-join-strategy=prepared",
                "-cluster-size=-1",
                "-client-port=2379",
                "-data-dir=" + folder.resolve("n3"),
                "-logtostderr",
                "-v=2",
                "-o=flags");
        assertThat(labctlRun.exitCode()).as(labctlRun.err()).isZero();
        assertThat(labctlRun.out())
                .isEqualTo("-initial-cluster-state=new -discovery=%s".formatted(token)
                        + " -initial-advertise-peer-urls=http://127.0.0.13:2380 -name=n3"
                        + " -data-dir=%s\n".formatted(folder.resolve("n3")));
        assertThat(labctlRun.err()).contains("new: 0 listed of 3");
        assertThat(folder.resolve("n3")).doesNotExist();
    }

    @Test
    void aServiceOutOfReachIsNamedAndNothingIsPrinted() {
        var labctlRun = join(environment(), "--discovery=http://127.0.0.1:1/token");
        assertThat(labctlRun.exitCode()).isEqualTo(4);
        assertThat(labctlRun.out()).isEmpty();
        assertThat(labctlRun.err())
                .contains("cluster join failed: discovery service http://127.0.0.1:1/token: ")
                .contains("connection refused");
    }

    @Test
    void helpIsNoConfiguration() {
        var help = join(Map.of(), "--help");
        assertThat(help.exitCode()).isZero();
        assertThat(help.out()).contains("Prepare a cluster for a node").doesNotContain("ETCD_NAME=");
    }

    private void assertRefused(String variable, String value, String why) {
        var environment = new HashMap<>(environment());
        environment.put(variable, value);
        var labctlRun = join(environment);
        assertThat(labctlRun.exitCode()).as(variable).isEqualTo(1);
        assertThat(labctlRun.err()).as(variable).contains(why);
        assertThat(labctlRun.out()).as(variable).isEmpty();
    }

    private Map<String, String> environment() {
        return Map.of(
                "ELASTIC_ETCD_NAME", "n1",
                "ELASTIC_ETCD_DATA_DIR", folder.resolve("n1.data").toString(),
                "ELASTIC_ETCD_DISCOVERY", token,
                "ELASTIC_ETCD_JOIN_STRATEGY", "prune",
                "ELASTIC_ETCD_INITIAL_ADVERTISE_PEER_URLS", "http://127.0.0.11:2380",
                "ELASTIC_ETCD_CLUSTER_SIZE", "3",
                "ELASTIC_ETCD_CLIENT_PORT", "2379");
    }

    private LabctlRun join(Map<String, String> environment, String... more) {
        var args = new java.util.ArrayList<>(java.util.List.of("join"));
        args.addAll(java.util.List.of(more));
        return LabctlRun.labctl(folder, driver, environment, args.toArray(String[]::new));
    }
}
