package turtlelab.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The v3 commands against a fake: forms, endpoints, and failures with their cause. */
class V3CommandsTest {

    private static final String UNUSED = "127.0.0.1:1";

    @Test
    void getPrintsKeyAndValue() throws Exception {
        try (var member = FakeV3Member.healthy()) {
            assertThat(PatientEtcdctl.run(Map.of(), "get", "one", "--endpoints", member.endpoint()))
                    .isEqualTo(new EtcdctlResult(0, "one\nuno\n", ""));
        }
    }

    @Test
    void jsonHasPlainUnsignedNumbersAndBase64() throws Exception {
        try (var member = FakeV3Member.healthy()) {
            var etcdctlResult =
                    PatientEtcdctl.run(Map.of(), "--endpoints=" + member.endpoint(), "get", "one", "-wjson");
            assertThat(etcdctlResult.out()).isEqualTo("""
                            {"header":{"cluster_id":18446744073709551615,"member_id":2,\
                            "revision":3,"raft_term":4},"kvs":[{"key":"b25l",\
                            "create_revision":2,"mod_revision":3,"version":2,\
                            "value":"dW5v"}],"count":1}
                            """);
        }
    }

    @Test
    void aReadGoesToTheNextEndpointWhenOneIsUnavailable() throws Exception {
        try (var failing = FakeV3Member.failing(Status.UNAVAILABLE);
                var member = FakeV3Member.healthy()) {
            var endpoints = failing.endpoint() + "," + member.endpoint();
            assertThat(PatientEtcdctl.run(Map.of(), "--endpoints", endpoints, "get", "one")
                            .exitCode())
                    .isZero();
        }
    }

    @Test
    void aPutWithUnknownOutcomeIsNotRetried() throws Exception {
        try (var failing = FakeV3Member.failing(Status.UNAVAILABLE);
                var member = FakeV3Member.healthy()) {
            var endpoints = failing.endpoint() + "," + member.endpoint();
            var etcdctlResult = PatientEtcdctl.run(Map.of(), "--endpoints", endpoints, "put", "one", "due");
            assertThat(etcdctlResult.exitCode()).isEqualTo(1);
            assertThat(failing.puts()).isEqualTo(1);
            assertThat(member.puts()).isZero();
        }
    }

    @Test
    void aPutThatCouldNotConnectGoesToTheNextEndpoint() throws Exception {
        try (var member = FakeV3Member.healthy()) {
            var endpoints = UNUSED + "," + member.endpoint();
            assertThat(PatientEtcdctl.run(Map.of(), "--endpoints", endpoints, "put", "one", "due"))
                    .isEqualTo(new EtcdctlResult(0, "OK\n", ""));
        }
    }

    @Test
    void aNodeThatIsPausedIsPassedOver() throws Exception {
        try (var paused = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                var member = FakeV3Member.healthy()) {
            var endpoints = "127.0.0.1:" + paused.getLocalPort() + "," + member.endpoint();
            assertThat(PatientEtcdctl.run(Map.of(), "--endpoints", endpoints, "put", "one", "due"))
                    .isEqualTo(new EtcdctlResult(0, "OK\n", ""));
        }
    }

    @Test
    void aStalledEndpointGetsTheFullTimeoutIfNoOtherResponds() throws Exception {
        try (var slow = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var silent = "127.0.0.1:" + slow.getLocalPort();
            var endpoints = silent + "," + UNUSED;
            var limit = "--command-timeout=3s";
            assertThat(PatientEtcdctl.run(Map.of(), "--endpoints", endpoints, limit, "get", "a")
                            .err())
                    .contains(silent + ": no answer: is the node paused or cut off?");
        }
    }

    @Test
    void aMissingLeaderIsNamed() throws Exception {
        try (var failing = FakeV3Member.failing(Status.DEADLINE_EXCEEDED)) {
            assertThat(PatientEtcdctl.run(Map.of(), "--endpoints", failing.endpoint(), "put", "a", "1"))
                    .isEqualTo(new EtcdctlResult(1, "", """
                                    Error: context deadline exceeded
                                    this member has no leader: a majority must run, and reach it
                                    """));
        }
    }

    @Test
    void oneLateStatusDoesNotMakeAMemberLookPaused() throws Exception {
        try (var failing = FakeV3Member.failing(Status.DEADLINE_EXCEEDED)) {
            failing.timeOutNextStatus();

            var result = PatientEtcdctl.run(Map.of(), "--endpoints", failing.endpoint(), "put", "a", "1");

            assertThat(result.err()).contains("this member has no leader");
        }
    }

    @Test
    void aRefusedConnectionIsNamed() {
        assertThat(PatientEtcdctl.run(Map.of(), "--endpoints", UNUSED, "get", "a")
                        .err())
                .isEqualTo("""
                        Error: context deadline exceeded
                        127.0.0.1:1: no connection: is a node running there?
                        """);
    }

    @Test
    void aFlagAndItsVariableConflict() {
        var etcdctlResult = PatientEtcdctl.run(Map.of("ETCDCTL_ENDPOINTS", "a:1"), "get", "a", "--endpoints", "b:2");
        assertThat(etcdctlResult.exitCode()).isEqualTo(1);
        assertThat(etcdctlResult.err())
                .isEqualTo("pkg/flags: conflicting environment variable \"ETCDCTL_ENDPOINTS\" is shadowed"
                        + " by corresponding command-line flag (either unset environment variable or disable flag)\n");
    }

    @Test
    void theVariableServesForTheFlag() throws Exception {
        try (var member = FakeV3Member.healthy()) {
            var environment = Map.of("ETCDCTL_ENDPOINTS", member.endpoint(), "ETCDCTL_BOGUS", "1");
            assertThat(PatientEtcdctl.run(environment, "get", "one", "--print-value-only"))
                    .isEqualTo(new EtcdctlResult(
                            0, "uno\n", "pkg/flags: unrecognized environment variable ETCDCTL_BOGUS=1\n"));
        }
    }

    @Test
    void aBareUrlGetsTheHintToUsePeerUrls() {
        assertThat(PatientEtcdctl.run(Map.of("ETCDCTL_API", "3"), "member", "add", "n", "http://h:2380")
                        .err())
                .isEqualTo("Error: too many arguments, did you mean --peer-urls=http://h:2380\n");
    }

    @Test
    void helpListsCommandsAndExamples() {
        assertThat(EtcdctlResult.ours(Map.of(), "--help").out())
                .contains("cluster-health", "endpoint health|status", "Examples:");
        assertThat(EtcdctlResult.ours(Map.of(), "put", "--help").out()).contains("--prev-kv");
    }
}
