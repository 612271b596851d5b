package turtlelab.node.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;
import static turtlelab.node.app.security.AuthTestClient.DENIED;
import static turtlelab.node.app.security.AuthTestClient.INVALID;
import static turtlelab.node.app.security.AuthTestClient.NO_USER;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.grpc.netty.GrpcSslContexts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.api.KVGrpc;
import turtlelab.api.WatchGrpc;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp;
import turtlelab.node.app.TestNode;

/** Regression tests for etcd's past authorization vulnerabilities, and related cases. */
class AdvisoriesIT {
    private static TlsClusterFixture lab;
    private static TestNode node;
    private static AuthTestClient nobody;
    private AuthTestClient root;
    private AuthTestClient alice;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        lab = new TlsClusterFixture(folder);
        node = lab.node(1);
        lab.start(node, "");
        nobody = TlsClusterFixture.plain(node);
        nobody.setUpAuth();
    }

    @BeforeEach
    void logIn() throws IOException {
        root = nobody.as("root");
        alice = nobody.as("alice");
    }

    @AfterAll
    static void stop() throws Exception {
        lab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"NOSPACE", "CORRUPT"})
    @DisplayName("etcd 22386")
    void neitherAnAlarmNorARestartBypassesAuthorization(String kind) throws Exception {
        root.postOk("maintenance/alarm", "{'action':'ACTIVATE','memberID':1,'alarm':'" + kind + "'}");
        for (int i = 0; i < 2; i++) {
            assertThat(alice.post("kv/deleterange", "{'key':<secret>}")).contains(DENIED);
            assertThat(alice.post("auth/disable", "{}")).contains(DENIED);
            node.close();
            lab.start(node, "");
            eventually(
                    "the node is healthy apart from the alarm",
                    () -> nobody.get("/health?exclude=" + kind),
                    it -> it.contains("true"));
            logIn();
        }
        root.postOk("maintenance/alarm", "{'action':'DEACTIVATE','memberID':1,'alarm':'" + kind + "'}");
    }

    @ParameterizedTest
    @DisplayName("CVE-2026-33343, CVE-2026-44283")
    @ValueSource(
            strings = {
                "{'compare':[{'key':<secret>}]}",
                "{'success':[{'request_range':{'key':<secret>}}]}",
                "{'failure':[{'request_put':{'key':<secret>}}]}",
                "{'success':[{'request_put':{'key':<log/1>,'prev_kv':true}}]}",
                "{'success':[{'request_put':{'key':<app/1>,'lease':7}}]}"
            })
    void aNestedOperationIsAuthorizedLikeATopLevelOne(String innermost) throws IOException {
        var txn = innermost;
        for (int depth = 0; depth < 4; depth++) {
            assertThat(alice.post("kv/txn", txn)).contains(DENIED);
            txn = "{'success':[{'request_txn':" + txn + "}]}";
        }
    }

    @Test
    @DisplayName("CVE-2026-73499")
    void permissionForOneKeyAllowsNoOpenEndedWatch() throws Exception {
        var request = "{'create_request':{'key':<one>,'range_end':'AA=='}}";
        assertThat(List.of(
                        alice.call(WatchGrpc.getWatchMethod(), request),
                        alice.post("watch", request),
                        bySocket(request)))
                .allMatch(it -> it.contains(DENIED));
        assertThat(bySocket("{'create_request':{'key':<one>}}"))
                .contains("created")
                .doesNotContain("canceled");
    }

    private String bySocket(String request) throws Exception {
        var answer = new CompletableFuture<String>();
        var listener = new WebSocket.Listener() {
            @Override
            public CompletableFuture<?> onText(WebSocket socket, CharSequence text, boolean last) {
                answer.complete(text.toString());
                return answer;
            }
        };
        var http = HttpClient.newBuilder()
                .sslContext(lab.authority.issue("").read().context())
                .build();
        try {
            http.newWebSocketBuilder()
                    .subprotocols("Bearer", alice.token())
                    .buildAsync(URI.create("wss://" + node.host() + ":2379/v3/watch"), listener)
                    .get()
                    .sendText(AuthTestClient.json(request), true)
                    .get();
            return answer.get(TestTimeouts.seconds(60), TimeUnit.SECONDS);
        } finally {
            http.shutdownNow();
        }
    }

    @Test
    @DisplayName("CVE-2023-32082")
    void aLeaseNeitherRevealsNorDeletesTheKeysOfOthers() throws Exception {
        assertThat(alice.post("lease/timetolive", "{'ID':7,'keys':true}")).contains(DENIED);
        assertThat(alice.post("lease/revoke", "{'ID':7}")).contains(DENIED);
    }

    @Test
    @DisplayName("RoleGrantPermission without perm")
    void aMissingPermissionIsRefused() throws Exception {
        assertThat(root.post("auth/role/grant", "{'name':'alice'}")).contains("permission not given");
    }

    @Test
    @DisplayName("a token of the far future")
    void aForgedTokenIsRejectedAndNeverBecomesAnEntry() throws Exception {
        long before = node.node().replica().status().lastIndex();
        for (int i = 0; i < 1000; i++) {
            assertThat(nobody.with("aaaaaaaaaaaaaaaa." + (i % 2 == 0 ? 99_999_999 : 9999))
                            .post("kv/put", "{'key':<a>}"))
                    .contains(INVALID);
        }
        assertThat(node.node().replica().status().lastIndex()).isLessThan(before + 100);
    }

    @Test
    @DisplayName("CVE-2018-16886")
    void theGatewayTakesNoCommonNameNotEvenTheNodesOwn() throws Exception {
        var request = "{'key':<secret>}";
        var named = TlsClusterFixture.client(node, lab.authority.issue("root"));
        var nameless = TlsClusterFixture.client(node, lab.authority.issue(""));
        assertThat(named.call(KVGrpc.getRangeMethod(), request)).contains("kvs");
        assertThat(named.with("bad").call(KVGrpc.getRangeMethod(), request)).contains(INVALID);
        assertThat(named.post("kv/range", request)).startsWith("CommonName of client");
        assertThat(nameless.call(KVGrpc.getRangeMethod(), request)).contains(DENIED);
        assertThat(nameless.post("kv/range", request)).contains(NO_USER);
        assertThat(nameless.with(root.token()).post("kv/range", request)).contains("kvs");
    }

    @Test
    void aNewPasswordInvalidatesOnlyThatUsersTokens() throws Exception {
        root.postOk("auth/user/changepw", "{'name':'alice','password':'password-of-alice'}");
        assertThat(alice.post("kv/put", "{'key':<app/1>}")).contains(INVALID);
        root.postOk("kv/put", "{'key':<app/1>}");
    }

    @Test
    void aUserWithoutPasswordCannotLogInByAnEmptyOne() throws Exception {
        root.postOk("auth/user/add", "{'name':'carl','options':{'no_password':true}}");
        assertThat(nobody.post("auth/authenticate", "{'name':'carl'}")).contains("no password user");
    }

    @Test
    void aWatchFromBeforeAuthWasEnabledGetsNoLaterEvents() throws Exception {
        root.postOk("auth/disable", "{}");
        try (var lines = nobody.openStream("watch", "{'create_request':{'key':<new>}}")) {
            assertThat(lines.readLine()).contains("created");
            nobody.postOk("auth/enable", "{}");
            assertThat(root.post("kv/put", "{'key':<new>}")).contains(INVALID);
            nobody.as("root").postOk("kv/put", "{'key':<new>}");
            assertThat(lines.readLine()).contains("authentication was enabled");
        }
    }

    @Test
    void version2ChangesNoMembers() throws Exception {
        assertThat(SimpleHttp.send(
                                SimpleHttp.Request.delete(node.clientUrl() + "/v2/members/1"), AuthTestClient.TIMEOUT)
                        .body())
                .contains(NO_USER);
    }

    @Test
    void jetcdAuthenticatesByCertificateAndPassword() throws Exception {
        var tls = lab.authority.issue("").read();
        var ssl = GrpcSslContexts.forClient()
                .keyManager(tls.keyManagers()[0])
                .trustManager(tls.trustManager())
                .build();
        try (var client = Client.builder()
                .endpoints(TlsClusterFixture.url(node, 2379))
                .authority(node.host())
                .sslContext(ssl)
                .user(ByteSequence.from("alice", UTF_8))
                .password(ByteSequence.from(AuthTestClient.password("alice"), UTF_8))
                .build()) {
            var keys = client.getKVClient();
            keys.put(ByteSequence.from("app/j", UTF_8), ByteSequence.EMPTY)
                    .get(TestTimeouts.seconds(60), TimeUnit.SECONDS);
            assertThatThrownBy(() -> keys.get(ByteSequence.from("secret", UTF_8))
                            .get(TestTimeouts.seconds(60), TimeUnit.SECONDS))
                    .hasMessageContaining(DENIED);
        }
    }
}
