package turtlelab.node.app.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;
import static turtlelab.node.app.security.AuthTestClient.DENIED;
import static turtlelab.node.app.security.AuthTestClient.NO_USER;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.api.AuthGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.app.TestNode;
import turtlelab.node.app.flags.ConfigException;

/** Security tests that need several members, a fresh start, or their own flags. */
@StartsCluster
class SecuredClusterIT {
    @TempDir
    Path folder;

    private TlsClusterFixture lab;
    private TestNode first;

    @BeforeEach
    void setUp() {
        lab = new TlsClusterFixture(folder);
        first = lab.node(1);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    /** Returns its member ID. */
    private String join(AuthTestClient root, TestNode node, String others) throws Exception {
        var request = "{'isLearner':true,'peerURLs':['%s']}".formatted(TlsClusterFixture.url(node, 2380));
        var added = eventually(
                node.name() + " is added",
                () -> root.post("cluster/member/add", request),
                it -> it.contains("members"));
        lab.start(node, others + "," + node.entry(), "--initial-cluster-state=existing");
        return Json.read(added).at("/member/ID").asText();
    }

    @Test
    @DisplayName("etcd 14571, etcd 20874")
    void aFollowerPromotesAndOneCaughtUpByASnapshotHasTheNewPermissions() throws Exception {
        lab.start(first, "", "--snapshot-count=5", "--strict-reconfig-check=false");
        var root = TlsClusterFixture.plain(first).setUpAuth();
        var second = lab.node(2);
        var third = lab.node(3);
        var two = join(root, second, first.entry());
        eventually(
                "the learner is promoted",
                () -> root.post("cluster/member/promote", "{'ID':'" + two + "'}"),
                it -> it.contains("members"));
        var three = join(root, third, first.entry() + "," + second.entry());
        var atFollower = root.as("root").at(second.clientUrl());
        eventually(
                "the learner is promoted",
                () -> atFollower.post("cluster/member/promote", "{'ID':'" + three + "'}"),
                it -> it.contains("members"));
        var alice = TlsClusterFixture.client(third, lab.authority.issue("alice"));
        var read = "{'key':<one>,'serializable':true}";
        eventually(
                "alice can read at the third member",
                () -> alice.call(KVGrpc.getRangeMethod(), read),
                it -> it.contains("header"));
        third.close();
        root.postOk("auth/role/revoke", "{'role':'alice','key':<one>}");
        for (int i = 0; i < 100; i++) {
            root.postOk("kv/put", "{'key':<filler>}");
        }
        lab.start(third, "");
        TlsClusterFixture.plain(third).awaitHealth();
        assertThat(alice.call(KVGrpc.getRangeMethod(), read)).contains(DENIED);
    }

    @Test
    void aMemberThatHasNotAppliedAuthEnableAllowsNoAnonymousChange() throws Exception {
        var all = List.of(first, lab.node(2), lab.node(3));
        var cluster = all.stream().map(TestNode::entry).collect(Collectors.joining(","));
        for (var node : all) {
            lab.start(node, cluster);
        }
        TlsClusterFixture.plain(first).awaitHealth();
        first.close();
        TlsClusterFixture.plain(all.get(1)).setUpAuth();
        all.get(1).close();
        all.get(2).close();
        lab.start(first, cluster, "--election-timeout=10000");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var alarm = threads.submit(() -> TlsClusterFixture.plain(first)
                    .call(MaintenanceGrpc.getAlarmMethod(), "{'action':'ACTIVATE','alarm':'NOSPACE'}"));
            eventually("the alarm request has arrived", () -> hasBeenAskedForAnAlarm(first));
            lab.start(all.get(1), cluster);
            lab.start(all.get(2), cluster);
            assertThat(alarm.get()).contains(NO_USER);
        }
    }

    @Test
    void backgroundTasksKeepWorking() throws Exception {
        lab.start(first, "", "--auto-compaction-retention=1s");
        var root = TlsClusterFixture.plain(first).setUpAuth();
        root.postOk("lease/grant", "{'ID':8,'TTL':3}");
        root.post("kv/put", "{'key':<brief>,'lease':8}");
        root.postOk("kv/put", "{'key':<later>}");
        var state = first.node().replica().state();
        eventually("the lease has expired", () -> state.leases().find(8), it -> it == null);
        eventually("the history is compacted", () -> state.kv().compactedRevision(), it -> it > 2);
    }

    @Test
    void aJwtIsStaleForKeysOnceAnyAccountHasChanged() throws Exception {
        lab.start(
                first,
                "",
                "--auth-token=jwt,sign-method=ES256,priv-key="
                        + lab.authority.issue("").key());
        var root = TlsClusterFixture.plain(first).setUpAuth();
        root.postOk("kv/put", "{'key':<a>}");
        root.addUser("bob");
        assertThat(root.post("kv/put", "{'key':<a>}")).contains("revision of auth store is old");
    }

    @Test
    @DisplayName("CVE-2020-15113")
    void autoTlsConnectsPeersAndItsFilesAreOwnerOnly() throws Exception {
        var second = lab.node(2);
        var fixtures = Files.createDirectories(first.directory().resolve("fixtures/peer"));
        Files.setPosixFilePermissions(fixtures, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (var node : List.of(first, second)) {
            node.start(
                    first.entry() + "," + second.entry(),
                    "--peer-auto-tls",
                    "--auto-tls",
                    "--listen-peer-urls=" + TlsClusterFixture.url(node, 2380),
                    "--listen-client-urls=" + TlsClusterFixture.url(node, 2379));
        }
        TlsClusterFixture.client(
                        first,
                        new TlsFiles(
                                "",
                                "",
                                fixtures.resolveSibling("client/cert.pem").toString()))
                .awaitHealth();
        for (var path : List.of(first.directory(), fixtures, fixtures.resolve("key.pem"))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                    .endsWith("------");
        }
    }

    @Test
    @DisplayName("CVE-2021-28235, CVE-2020-15115, passwords in the log")
    void noSecretIsLeftInFilesPagesOrTheLog() throws Exception {
        var flags = new ArrayList<>(first.flags(""));
        flags.addAll(lab.flags(first, lab.authority.issue("", first.host()), "--log-level=debug"));
        try (var process = ServerProcess.startTurtled(folder.resolve("log"), Map.of(), flags)) {
            var root = TlsClusterFixture.plain(first).setUpAuth();
            root.call(AuthGrpc.getUserChangePasswordMethod(), "{'name':'alice','password':'sh0rt!'}");
            var all = new StringBuilder(root.get("/debug/vars")
                    + root.get("/metrics")
                    + root.post("auth/authenticate", "{'name':'root','password':'password-of-none'}")
                    + process.output());
            try (var files = Files.walk(first.directory())) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
            assertThat(Stream.of("password-of-", "sh0rt!", root.token().substring(0, 16), "$2a$04$", "easy to guess")
                            .filter(it -> all.indexOf(it) >= 0))
                    .containsExactly("$2a$04$", "easy to guess");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
--cert-file= --key-file= | must be provided for client url
--peer-cert-file= --peer-key-file= | cannot listen on TLS for
--key-file= | KeyFile and CertFile must both be present
--peer-key-file=/none | open /none: no such file
--client-crl-file=/none | open /none: no such file
--trusted-ca-file=/dev/null | certificate input: /dev/null
--cipher-suites=BOGUS | unexpected TLS cipher suite
--peer-cert-allowed-cn=a --peer-cert-allowed-hostname=b | exclusive
--auth-token=jwt,sign-method=none | auth: invalid auth options
--auth-token=jwt,sign-method=RS256 | auth: missing key data
""")
    void aStartIsRefusedBeforeTheDataDirIsTouched(String flags, String words) {
        assertThatThrownBy(() -> lab.start(first, "", flags.split(" ", -1)))
                .isInstanceOfAny(ConfigException.class, IOException.class)
                .hasMessageContaining(words);
        assertThat(first.directory()).doesNotExist();
    }

    @Test
    void whereAllHaveACertificateMembersAreListedBeforeALoginAsPatroniDoes() throws Exception {
        lab.start(first, "", "--listen-client-urls=" + TlsClusterFixture.url(first, 2379));
        var nameless = TlsClusterFixture.client(first, lab.authority.issue(""));
        nameless.setUpAuth();
        assertThat(nameless.post("cluster/member/list", "{}")).contains("peerURLs");
        assertThat(nameless.post("maintenance/status", "{}")).contains(NO_USER);
    }

    @Test
    void aCommonNameIsAUserOfVersion2Too() throws Exception {
        lab.start(first, "");
        TlsClusterFixture.plain(first).awaitHealth();
        SimpleHttp.send(
                new SimpleHttp.Request(
                        "PUT",
                        first.clientUrl() + "/v2/auth/users/root",
                        "application/json",
                        AuthTestClient.json("{'user':'root','password':'x'}")),
                AuthTestClient.TIMEOUT);
        SimpleHttp.send(SimpleHttp.Request.putForm(first.clientUrl() + "/v2/auth/enable", ""), AuthTestClient.TIMEOUT);
        assertThat(TlsClusterFixture.client(first, lab.authority.issue("root")).get("/v2/auth/users"))
                .contains("root");
        assertThat(TlsClusterFixture.client(first, lab.authority.issue("bob")).get("/v2/auth/users"))
                .contains("Insufficient credentials");
    }

    private static boolean hasBeenAskedForAnAlarm(TestNode node) throws Exception {
        return node.fetch("/metrics").lines().anyMatch(it -> it.matches("grpc_server_started_total.*\"Alarm\".* 1"));
    }
}
