package turtlelab.node.app.host;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.common.membership.auto.AutoClusterKeys;

/**
 * Tests hosts that form a cluster automatically, with real nodes and leases and short timeouts. The
 * longest tests start first.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@StartsCluster
class AutomaticClusterIT {

    /** For a host that will be killed, so that the others notice sooner. */
    private static final String SHORT_LEASE = "--auto-lease=" + TestTimeouts.seconds(5) + "s";

    /** For the hosts that detect the failure. */
    private static final String DEAD_SOON = "--dead-after=" + TestTimeouts.seconds(2) + "s";

    @TempDir
    Path folder;

    @Test
    void aClusterFollowsTheSizeThatIsAskedFor() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            fixture.host(1, "--ideal-cluster-size=1");
            fixture.awaitVoters("h1");
            for (int number = 2; number <= 5; number++) {
                fixture.host(number, fixture.seeds());
            }
            var clusterProbe = fixture.probe();
            eventually("five hosts volunteer", () -> clusterProbe.state().volunteers(), it -> it.size() == 5);
            assertThat(clusterProbe.voters()).containsExactly("h1");
            clusterProbe.keys().put("colour", "red", 0);

            fixture.size("3");
            fixture.awaitVoters("h1", "h2", "h3");
            fixture.size("5");
            fixture.awaitVoters("h1", "h2", "h3", "h4", "h5");
            fixture.size("3");
            fixture.awaitVoters("h1", "h2", "h3");
            eventually("all hosts still volunteer", () -> clusterProbe.state().volunteers(), it -> it.size() == 5);
            fixture.size("5");
            fixture.awaitVoters("h1", "h2", "h3", "h4", "h5"); // on the same ports and folders

            fixture.leave(1); // the first host first: it is the leader, so it transfers leadership
            fixture.awaitVoters("h2", "h3", "h4", "h5");
            fixture.leave(5); // and the last one
            fixture.awaitVoters("h2", "h3", "h4");
            assertThat(fixture.probe().keys().get("colour").orElseThrow().value())
                    .isEqualTo("red");
        }
    }

    /** The size is set with etcdctl; an invalid size is reported and changes nothing. */
    @Test
    @NeedsProgram("etcdctl")
    void theSizeIsPutByTheRealEtcdctl() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            fixture.host(1, "--ideal-cluster-size=1");
            fixture.host(2, fixture.seeds());
            fixture.host(3, fixture.seeds());
            var clusterProbe = fixture.probe();
            eventually("three hosts volunteer", () -> clusterProbe.state().volunteers(), it -> it.size() == 3);

            put(fixture, "/_mgmt/idealClusterSize", "3");
            fixture.awaitVoters("h1", "h2", "h3");
            for (var nonsense : new String[] {"many", "0", "-1", "65539"}) {
                put(fixture, "/_mgmt/idealClusterSize", nonsense);
                assertThat(clusterProbe.state().size().error().orElseThrow())
                        .startsWith("/_mgmt/idealClusterSize: ")
                        .contains(nonsense, "use 1 to 65535");
                assertThat(clusterProbe.state().size().wanted()).isEqualTo(3);
            }
            assertThat(clusterProbe.voters()).containsExactly("h1", "h2", "h3");
            put(fixture, "/_mgmt/chooser/dynamicsize/idealclustersize", "1");
            fixture.awaitVoters("h1");
        }
    }

    private static void put(TestHostCluster fixture, String key, String value) throws Exception {
        var builder = new ProcessBuilder(
                        RealComponents.etcdctl(),
                        "--endpoints=" + fixture.client(1),
                        "--dial-timeout=20s",
                        "--command-timeout=20s",
                        "put",
                        key,
                        "--",
                        value)
                .redirectErrorStream(true);
        builder.environment().put("ETCDCTL_API", "3");
        var process = builder.start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(TestTimeouts.seconds(30), TimeUnit.SECONDS)).isTrue();
        assertThat(output).isEqualTo("OK\n");
    }

    /** A host must release its server ports when it stops serving. */
    @Test
    @Order(2)
    void aHostIsUsedAgainAndAgain() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            fixture.host(1, "--ideal-cluster-size=1");
            fixture.awaitVoters("h1");
            fixture.host(2, fixture.seeds());
            for (int cycle = 0; cycle < ThoroughMode.times(3, 20); cycle++) {
                fixture.size("2");
                fixture.awaitVoters("h1", "h2");
                fixture.size("1");
                fixture.awaitVoters("h1");
            }
            try (var aside = Files.list(folder.resolve("h2"))) {
                assertThat(aside.filter(it -> it.getFileName().toString().startsWith("removed-")))
                        .hasSizeLessThanOrEqualTo(1);
            }
        }
    }

    @Test
    void aHostWhoseLeaseIsGoneOffersItselfAgain() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            fixture.host(1, "--ideal-cluster-size=1");
            var clusterProbe = fixture.probe();
            eventually("h1 volunteers", () -> clusterProbe.offers("h1"));
            clusterProbe.keys().revoke(clusterProbe.keys().leases().getFirst());
            eventually("h1 volunteers again", () -> clusterProbe.offers("h1"));
        }
    }

    @Test
    void aHostWithATakenNameOrAddressExitsAndAClientNeverServes() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            fixture.host(1, "--ideal-cluster-size=2");
            fixture.awaitVoters("h1");
            var intruder = fixture.conflictingProcess(1); // bootstraps on the same ports
            eventually("h1 volunteers", () -> fixture.probe().offers("h1"));
            var other = fixture.host(9, fixture.seeds(), "--hostname=h1");
            assertThat(other.result()
                            .get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                            .orElseThrow())
                    .hasMessage("the name h1 is in use by another host of this cluster: give each its own --hostname");
            var client = fixture.host(8, fixture.seeds(), "--no-server");
            var keys = fixture.probe().keys();
            eventually("h8 has registered its name", () -> keys.get(AutoClusterKeys.NAME + "h8"), Optional::isPresent);
            assertThat(fixture.probe().offers("h8")).isFalse();
            assertThat(client.result()).isNotDone();

            assertThat(intruder.exitWithin(20)).isEqualTo(1);
            assertThat(intruder.output()).contains(fixture.address(1) + ":23").contains("in use");
            assertThat(fixture.probe().voters()).containsExactly("h1");
        }
    }

    /** Remote members would connect to their own machines. */
    @Test
    void aLoopbackAddressIsNotAdvertisedToRemoteMembers() throws Exception {
        var seed = TestNetwork.allocate().address(1);
        var answers = Map.of(
                "/v3/cluster/member/list",
                "{\"members\":[{\"ID\":\"7\",\"name\":\"far\",\"peerURLs\":"
                        + "[\"http://192.0.2.7:2380\"],\"clientURLs\":"
                        + "[\"http://"
                        + seed
                        + ":2379\"]}]}");
        var far = HttpServer.create(new InetSocketAddress(seed, 2379), 0);
        far.createContext("/", exchange -> {
            try (exchange) {
                var path = exchange.getRequestURI().getPath();
                var body = answers.getOrDefault(path, "{}").getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        far.start();
        try (var fixture = new TestHostCluster(folder)) {
            var host = fixture.host(1, "--seeds=" + seed + ":2379");
            assertThat(host.result()
                            .get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                            .orElseThrow())
                    .hasMessageContaining("cannot advertise loopback URL http://" + fixture.address(1) + ":2380")
                    .hasMessageContaining("set --server-urls to a routable address");
        } finally {
            far.stop(0);
        }
    }

    /** The phase that a joining host has reached. */
    enum Phase {
        /** It is a learner, and its server has not started. */
        NOMINATED,
        /** Its server runs as a learner. */
        JOINING,
        /** It has just been promoted. */
        PROMOTED,
        /** It was a voter, and has just been removed. */
        LET_GO
    }

    /** SIGKILL for joining hosts, each in a later phase; the last one was already a follower. */
    @Test
    @Order(3)
    void aJoinIsRolledBackIfItsHostIsKilledInAnyPhase() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            fixture.host(1, "--ideal-cluster-size=2", DEAD_SOON);
            fixture.host(2, fixture.seeds(), DEAD_SOON);
            fixture.awaitVoters("h1", "h2");
            var clusterProbe = fixture.probe();
            var phases = List.of(Phase.NOMINATED, Phase.JOINING, Phase.PROMOTED);
            int tried = ThoroughMode.times(1, phases.size());
            for (int number = 3; number < 3 + tried; number++) {
                var phase = phases.get(number - 3);
                var name = "h" + number;
                var victim = fixture.process(number, fixture.seeds(), SHORT_LEASE);
                eventually(name + " volunteers", () -> clusterProbe.offers(name));
                if (phase == Phase.NOMINATED) {
                    victim.pause(); // so it cannot start
                }
                fixture.size("3");
                eventually("the host is nominated", clusterProbe::members, it -> it.size() == 3);
                if (phase == Phase.JOINING) {
                    clusterProbe.keys().put(AutoClusterKeys.PAUSED, "so it gets no vote", 0);
                    eventually("the learner has started", clusterProbe::learners, it -> it.equals(List.of(name)));
                }
                if (phase == Phase.PROMOTED) {
                    eventually("the learner is promoted", clusterProbe::voters, it -> it.contains(name));
                }
                victim.kill();
                clusterProbe.keys().put("killed", name, 0); // the cluster keeps committing throughout
                clusterProbe.keys().delete(AutoClusterKeys.PAUSED);
                fixture.awaitVoters("h1", "h2");
                eventually(
                        "the killed host is penalised",
                        () -> clusterProbe.state().flags().penalised(),
                        it -> it.contains(name));
                fixture.size("2");
            }
            assertThat(clusterProbe.keys().get("killed").orElseThrow().value()).isEqualTo("h" + (2 + tried));
        }
    }

    /** The last phase includes all earlier ones. */
    static List<Phase> phases() {
        var all = List.of(Phase.values());
        return all.subList(all.size() - ThoroughMode.times(1, all.size()), all.size());
    }

    /**
     * SIGKILL for the leader's host: the next leader completes or rolls back its change. It
     * restarts without seeds, and must find its cluster instead of bootstrapping another.
     */
    @ParameterizedTest
    @MethodSource("phases")
    @Order(1)
    void aLeaderKilledInAnyPhaseHasASuccessorThatContinues(Phase phase) throws Exception {
        var startBarrier = new StartBarrier();
        try (var fixture = new TestHostCluster(folder)) {
            var leader = fixture.process(1, "--ideal-cluster-size=3", SHORT_LEASE);
            fixture.host(2, fixture.seeds(), DEAD_SOON);
            fixture.host(3, fixture.seeds(), DEAD_SOON);
            fixture.awaitVoters("h1", "h2", "h3");
            fixture.host(4, startBarrier::wrap, fixture.seeds(), DEAD_SOON);
            var clusterProbe = fixture.probe();
            eventually("h4 volunteers", () -> clusterProbe.offers("h4"));

            advance(fixture, startBarrier, phase);
            clusterProbe.keys().put("killed", phase.name(), 0);
            leader.kill();
            startBarrier.open();
            eventually("a new leader serves reads", () -> clusterProbe.keys().get("killed"), Optional::isPresent);
            clusterProbe.keys().delete(AutoClusterKeys.PAUSED);
            fixture.awaitVoters("h2", "h3", "h4");
            eventually(
                    "the killed host is penalised",
                    () -> clusterProbe.state().flags().penalised(),
                    it -> it.contains("h1"));
            assertThat(clusterProbe.keys().get("killed").orElseThrow().value()).isEqualTo(phase.name());

            var back = fixture.process(1, SHORT_LEASE);
            eventually("h1 volunteers", () -> clusterProbe.offers("h1"));
            assertThat(clusterProbe.voters()).containsExactly("h2", "h3", "h4");
            back.kill(); // while it waits
            eventually("h1 is gone", () -> !clusterProbe.offers("h1"));
            assertThat(clusterProbe.voters()).containsExactly("h2", "h3", "h4");
        }
    }

    /** Makes the leader add the fourth host, up to this phase. */
    private static void advance(TestHostCluster fixture, StartBarrier startBarrier, Phase phase) throws Exception {
        var clusterProbe = fixture.probe();
        startBarrier.block();
        fixture.size("4");
        eventually("the host is nominated", clusterProbe::learners, it -> it.equals(List.of("")));
        if (phase == Phase.JOINING) {
            clusterProbe.keys().put(AutoClusterKeys.PAUSED, "so it gets no vote", 0);
        }
        if (phase != Phase.NOMINATED) {
            startBarrier.open();
            eventually(
                    "the learner has started",
                    clusterProbe::members,
                    it -> it.stream().allMatch(RemoteMember::started));
        }
        if (phase == Phase.PROMOTED || phase == Phase.LET_GO) {
            eventually("the learner is promoted", clusterProbe::voters, it -> it.size() == 4);
        }
        if (phase == Phase.LET_GO) {
            fixture.size("3");
            eventually("a voter is removed", clusterProbe::voters, it -> it.size() == 3);
        }
    }
}
