package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.base.Closer;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.differential.OracleEtcdctl;
import turtlelab.node.tls.PortTls;
import turtlelab.node.transport.http.PeerHttpClient;

/** Tests a learner on full nodes: which requests it serves, and its promotion. */
@StartsCluster
final class LearnerIT {
    private static final String CANNOT = "etcdserver: rpc not supported for learner";

    private static final Map<String, String> REFUSED = Map.of(
            "/kv/range", "{\"key\":\"YQ==\"}",
            "/kv/put", "{\"key\":\"YQ==\"}",
            "/kv/deleterange", "{\"key\":\"YQ==\"}",
            "/kv/txn", "{}",
            "/kv/compaction", "{\"revision\":2}",
            "/lease/grant", "{\"TTL\":60}",
            "/lease/leases", "{}",
            "/cluster/member/list", "{}");

    /** The output of etcdctl 3.4.23 against an etcd 3.4.23 learner, without IDs and sizes. */
    private static final Map<String, String> AT_A_LEARNER = Map.ofEntries(
            Map.entry("endpoint status", ".*, false, true, \\d+, \\d+, \\d+, "),
            Map.entry("endpoint status -w table", "(?s).*IS LEADER \\| IS LEARNER \\|.*  false \\|       true \\|.*"),
            Map.entry("endpoint status -w fields", "(?s).*\n\"IsLearner\" : true\n\"Raft.*"),
            Map.entry(
                    "endpoint health",
                    ".* is unhealthy: failed to commit proposal: " + CANNOT + "\nError: unhealthy cluster\nexit 1"),
            Map.entry(
                    "endpoint hashkv", "Failed to get the hash of endpoint .* \\(" + CANNOT + "\\)\nError: .*\nexit 1"),
            Map.entry("defrag", "Failed to defragment etcd member\\[.*] \\(" + CANNOT + "\\)\nexit 1"),
            Map.entry("get a --consistency=s", "a\n1"),
            Map.entry("lock x true", "Error: " + CANNOT + "\nexit 1"),
            Map.entry("lease list", "Error: " + CANNOT + "\nexit 2"),
            Map.entry("move-leader ID", "Error: no leader endpoint given at .*\nexit 128"));

    @TempDir
    private Path directory;

    private final TestNetwork network = TestNetwork.allocate();

    @Test
    @NeedsProgram("etcdctl")
    void aLearnerServesOnlySerializableReadsAndStatusUntilPromoted() throws Exception {
        try (var running = new Closer()) {
            var voter = running.add(new TestNode(directory, network, 1));
            voter.start(voter.entry());
            voter.awaitHealth();
            voter.v3("/kv/put", "{\"key\":\"YQ==\",\"value\":\"MQ==\"}");
            var learner = running.add(new TestNode(directory, network, 2));
            voter.node().members().add(List.of(learner.peerUrl()), true).join();
            learner.start(voter.entry() + "," + learner.entry(), "--initial-cluster-state=existing");
            eventually(
                    "the new member is a learner",
                    () -> learner.node().replica().status().role(),
                    it -> it == RaftRole.LEARNER);
            var read = "{\"key\":\"YQ==\",\"serializable\":true}";
            eventually(
                    "the learner has the key",
                    () -> learner.v3("/kv/range", read),
                    it -> it.contains("\"value\":\"MQ==\""));

            assertThat(learner.v3("/maintenance/status", "{}")).contains("\"isLearner\":true");
            for (var call : REFUSED.entrySet()) {
                assertThat(learner.v3(call.getKey(), call.getValue()))
                        .as(call.getKey())
                        .contains(CANNOT, "\"code\":14");
            }

            assertOutputMatchesEtcd(voter, learner);

            var id = "{\"ID\":\"" + Long.toUnsignedString(id(learner)) + "\"}";
            eventually(
                    "the learner has caught up and is promoted",
                    () -> {
                        voter.v3("/cluster/member/promote", id);
                        return learner.node().replica().status().role();
                    },
                    RaftRole.FOLLOWER::equals);
            eventually(
                    "the promoted member serves linearizable reads",
                    () -> learner.v3("/kv/range", "{\"key\":\"YQ==\"}"),
                    it -> !it.contains("error"));
            assertThat(learner.v3("/kv/put", "{\"key\":\"Yg==\"}")).contains("\"revision\":\"3\"");
        }
    }

    @Test
    void aJoiningMemberGivesNoMemberListBeforeItIsInIt() throws Exception {
        // It advertises a port on which it does not listen, so it never receives the log.
        var unreachable = "http://" + network.address(4) + ":2381";
        try (var voter = new TestNode(directory, network, 3);
                var joiner = new TestNode(directory, network, 4).reachedAt(unreachable)) {
            voter.start(voter.entry());
            voter.awaitHealth();
            voter.node().members().add(List.of(unreachable), true).join();
            joiner.start(voter.entry() + "," + joiner.entry(), "--initial-cluster-state=existing");

            assertThat(joiner.v3("/cluster/member/list", "{}")).contains("\"code\":14");
            var peer = HttpUrl.parse(joiner.peerUrl());
            assertThat(new PeerHttpClient(PortTls.NONE, TestTimeouts.ofSeconds(30)).fetchFirst(List.of(peer)))
                    .isEmpty();
        }
    }

    private static void assertOutputMatchesEtcd(TestNode voter, TestNode learner) throws Exception {
        var id = Long.toHexString(id(learner));
        for (var line : AT_A_LEARNER.entrySet()) {
            var words = line.getKey().replace("ID", id);
            assertThat(new OracleEtcdctl(learner.clientUrl()).run(words, ""))
                    .as(words)
                    .matches(line.getValue());
        }
        assertThat(new OracleEtcdctl(voter.clientUrl()).run("move-leader " + id, ""))
                .isEqualTo("Error: etcdserver: bad leader transferee\nexit 1");
    }

    private static long id(TestNode node) {
        return node.node().replica().self().value();
    }
}
