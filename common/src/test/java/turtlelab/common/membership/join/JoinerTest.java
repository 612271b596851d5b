package turtlelab.common.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.membership.join.JoinResult.Kind;
import turtlelab.common.tls.TestCa;

/** One test for each case that elastic-etcd handled incorrectly. */
class JoinerTest {

    private final FakeMemberSource source = new FakeMemberSource();
    private final RecordingClock clock = new RecordingClock();
    private final JoinJournal journal = new JoinJournal();

    @AutoClose
    private final FakeHttpCluster cluster = new FakeHttpCluster();

    /** The port that the joiner tries when a member publishes no client URL. */
    private int defaultClientPort = FakeHttpCluster.CLOSED_PORT;

    private int clusterSize = JoinRequest.SIZE_FROM_DISCOVERY;
    private boolean fresh = true;
    private Optional<Long> stored = Optional.empty();

    private void bootstrap(int size) {
        source.size = OptionalInt.of(size);
        for (int i = 1; i <= size; i++) {
            source.with(cluster.start(i));
        }
    }

    private JoinResult join(int number, JoinStrategy strategy) throws InterruptedException {
        return join(number, "n" + number, strategy);
    }

    private JoinResult join(int number, String name, JoinStrategy strategy) throws InterruptedException {
        var request = new JoinRequest(
                new JoinRequest.LocalNode(name, List.of(cluster.peer(number)), fresh, stored),
                new JoinRequest.Options(strategy, true, false),
                new JoinRequest.Limits(
                        clusterSize, defaultClientPort, Duration.ofSeconds(30), TestTimeouts.ofSeconds(30)),
                ClientCredentials.NONE);
        return new Joiner(source, request, clock, journal).run();
    }

    private static JoinResult.Join joined(JoinResult result) {
        assertThat(result).isInstanceOf(JoinResult.Join.class);
        return (JoinResult.Join) result;
    }

    private static String refused(JoinResult result, Kind kind) {
        assertThat(result).isInstanceOf(JoinResult.Refused.class);
        assertThat(((JoinResult.Refused) result).kind()).isEqualTo(kind);
        return ((JoinResult.Refused) result).reason();
    }

    /** Columns: listed entries, discovery size, whether a member is active, expected phase. */
    @ParameterizedTest
    @CsvSource({
        "3,3,true,EXISTING", "3,3,false,EXISTING", "5,5,true,EXISTING", "4,3,true,EXISTING",
        "2,3,false,FOUNDING", "2,3,true,EXISTING", "1,3,false,FOUNDING", "1,3,true,FOUNDING"
    })
    void theListingDeterminesWhetherTheClusterExists(int listed, int size, boolean active, BootstrapPhase is) {
        assertThat(BootstrapPhase.of(listed, size, active)).isEqualTo(is);
    }

    /** The cluster exists with 3 listed and a limit of 4 to 6 or none, or 5 and 6 to 9 or none. */
    @ParameterizedTest
    @CsvSource({"3,4", "3,5", "3,6", "3,9", "3,0", "5,6", "5,7", "5,8", "5,9", "5,0"})
    void aLargerSizeLimitDoesNotBootstrapAgain(int listed, int limit) throws InterruptedException {
        bootstrap(listed);
        clusterSize = limit;
        assertThat(joined(join(listed + 1, JoinStrategy.ADD)).initialCluster())
                .contains("n1=", "n%d=".formatted(listed + 1));
    }

    @Test
    void theFirstNodesBootstrapTheCluster() throws InterruptedException {
        assertThat(join(1, JoinStrategy.REPLACE)).isEqualTo(new JoinResult.Bootstrap(List.of(cluster.peer(1))));
    }

    @Test
    void aRestartWithDataChangesNothing() throws InterruptedException {
        bootstrap(3);
        fresh = false;
        stored = Optional.of(cluster.named("n2").id());
        assertThat(joined(join(2, JoinStrategy.PRUNE)).id()).isEqualTo(stored.get());
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aRemovedNodeGetsAnError() throws InterruptedException {
        bootstrap(3);
        fresh = false;
        stored = Optional.of(77L);
        assertThat(refused(join(2, JoinStrategy.REPLACE), Kind.USAGE))
                .contains("this node was removed from the cluster: 4d is no longer a member");
    }

    @Test
    void aNodeWithDataResumesWhileAllOthersAreDown() throws InterruptedException {
        bootstrap(3);
        cluster.killAll();
        fresh = false;
        assertThat(join(1, JoinStrategy.REPLACE)).isEqualTo(new JoinResult.Resume());
        fresh = true;
        assertThat(refused(join(4, JoinStrategy.REPLACE), Kind.DOWN))
                .startsWith("Cluster is down. A new node cannot join now. No member")
                .endsWith("through the list reports a leader: start the members there");
    }

    @Test
    void aMovedNodeUpdatesTheClusterAndTheSource() throws InterruptedException {
        bootstrap(3);
        cluster.kill(2);
        fresh = false;
        stored = Optional.of(cluster.named("n2").id());
        assertThat(joined(join(9, "n2", JoinStrategy.REPLACE)).initialCluster())
                .contains("n2=" + cluster.peer(9))
                .doesNotContain(cluster.peer(2));
        assertThat(cluster.changes).containsExactly("update n2 [" + cluster.peer(9) + "]");
        assertThat(source.notes).containsExactly("note n2=" + cluster.peer(9));
    }

    @Test
    void aWipedNodeReplacesOnlyItsStaleEntry() throws InterruptedException {
        bootstrap(5);
        cluster.kill(1);
        cluster.kill(4);
        joined(join(4, JoinStrategy.REPLACE));
        assertThat(cluster.changes).containsExactly("remove n4", "add [" + cluster.peer(4) + "] as learner");
    }

    @Test
    void aWipedNodeReplacesItselfThoughThereIsRoom() throws InterruptedException {
        bootstrap(3);
        clusterSize = 7;
        cluster.kill(3);
        joined(join(3, JoinStrategy.REPLACE));
        assertThat(cluster.changes).startsWith("remove n3");
    }

    @Test
    void addReportsTheStaleEntryAndTheFix() throws InterruptedException {
        bootstrap(3);
        cluster.kill(3);
        assertThat(refused(join(3, JoinStrategy.ADD), Kind.USAGE))
                .contains("the member n3 is this node's stale entry: run `etcdctl member remove 3`");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aFullClusterWithoutADeadMemberStaysAsItIs() throws InterruptedException {
        bootstrap(3);
        assertThat(refused(join(4, JoinStrategy.REPLACE), Kind.FULL))
                .isEqualTo("full cluster and no dead member: raise --cluster-size, or remove a member first");
        assertThat(refused(join(4, JoinStrategy.ADD), Kind.FULL))
                .startsWith("cluster is already full with 3 members: raise --cluster-size");
    }

    @Test
    void theListOfMembersComesFromTheMembers() throws InterruptedException {
        bootstrap(5);
        clusterSize = 7;
        cluster.kill(5);
        source.listed.removeLast(); // and one is not in the list
        assertThat(joined(join(6, JoinStrategy.ADD)).initialCluster().split(","))
                .hasSize(6);
    }

    @Test
    void aMemberAddedByHandIsNotDeadAndNotForgotten() throws InterruptedException {
        bootstrap(3);
        cluster.addUnstarted(cluster.peer(8));
        assertThat(refused(join(4, JoinStrategy.PRUNE), Kind.FULL)).contains("full with 4 members");
        clusterSize = 7;
        assertThat(refused(join(4, JoinStrategy.PRUNE), Kind.GUARD))
                .contains("A member that was added has not started");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aPreparedEntryIsUsed() throws InterruptedException {
        bootstrap(3);
        cluster.addUnstarted(cluster.peer(4));
        assertThat(joined(join(4, JoinStrategy.PREPARE)).initialCluster()).contains("n4=" + cluster.peer(4));
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aListThatCannotBeCorrectedIsAWarning() throws InterruptedException {
        bootstrap(3);
        cluster.kill(2);
        source.writeFailure = "bad discovery endpoint (status 400)";
        joined(join(4, JoinStrategy.REPLACE));
        assertThat(cluster.changes).containsExactly("remove n2", "add [" + cluster.peer(4) + "] as learner");
        assertThat(journal.lines()).anyMatch(it -> it.startsWith("warning") && it.contains("still lists it"));
    }

    @Test
    void pruneRemovesAllDeadOnes() throws InterruptedException {
        bootstrap(7);
        cluster.kill(2);
        cluster.kill(4);
        cluster.kill(6);
        joined(join(8, JoinStrategy.PRUNE));
        assertThat(cluster.changes)
                .containsExactly("remove n2", "remove n4", "remove n6", "add [" + cluster.peer(8) + "] as learner");
    }

    @Test
    void nothingIsRemovedFromAClusterWithoutAQuorum() throws InterruptedException {
        bootstrap(5);
        cluster.kill(1);
        cluster.kill(2);
        cluster.kill(3);
        assertThat(refused(join(6, JoinStrategy.REPLACE), Kind.GUARD)).contains("the quorum is lost");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aSizeThatCannotBeReadIsReplacedByTheFlag() throws InterruptedException {
        bootstrap(3);
        source.sizeFailure = "discovery: size key is bad (\"three\")";
        assertThat(refused(join(4, JoinStrategy.ADD), Kind.DOWN))
                .contains("size key is bad", "pass --cluster-size instead");
        clusterSize = 5;
        joined(join(4, JoinStrategy.ADD));
    }

    @Test
    void aMemberOnAnotherClientPortIsNotDead() throws InterruptedException {
        bootstrap(2);
        defaultClientPort = cluster.clientPort(1);
        source.with(cluster.start(3));
        source.size = OptionalInt.of(3);
        assertThat(refused(join(4, JoinStrategy.REPLACE), Kind.FULL)).contains("no dead member");
    }

    @Test
    void aMemberThatOnlyPeersReachIsNotDead() throws InterruptedException {
        bootstrap(3);
        cluster.closeClientPort(3);
        assertThat(refused(join(4, JoinStrategy.PRUNE), Kind.FULL)).contains("full with 3");
        assertThat(cluster.changes).isEmpty();
    }

    /** elastic-etcd had no TLS support and treated such members as dead. */
    @Test
    void aMemberThatRequiresTlsIsNotDead() throws InterruptedException {
        bootstrap(3);
        cluster.requireTls(3);
        assertThat(refused(join(4, JoinStrategy.PRUNE), Kind.FULL)).contains("full with 3");
        assertThat(refused(join(4, JoinStrategy.REPLACE), Kind.FULL)).contains("no dead member");
        assertThat(cluster.changes).isEmpty();
    }

    /** Peer TLS alone does not prevent a join. */
    @Test
    void aClusterWithCertificatesAmongItsMembersIsFoundAtItsClientPort(@TempDir Path folder) throws Exception {
        bootstrap(2);
        source.size = OptionalInt.of(3);
        source.listed.clear();
        defaultClientPort = cluster.clientPort(1);
        var peerPort = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var tls = new TestCa(folder).issue("peer", "127.0.0.1").read();
        peerPort.setHttpsConfigurator(new HttpsConfigurator(tls.context()));
        peerPort.start();
        try {
            var url = "https://127.0.0.1:" + peerPort.getAddress().getPort();
            source.with(url).with(url);
            assertThat(joined(join(3, JoinStrategy.ADD)).initialCluster()).contains("n1=", "n2=", "n3=");
        } finally {
            peerPort.stop(0);
        }
    }

    @Test
    void aClusterThatElectsIsWaitedForAndNotPruned() throws InterruptedException {
        bootstrap(3);
        cluster.leaderless = () -> true;
        assertThat(refused(join(4, JoinStrategy.PRUNE), Kind.DOWN)).contains("Cluster is down");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void oneThatOnlyWeCannotReachIsNotDead() throws InterruptedException {
        bootstrap(3);
        cluster.kill(3);
        cluster.seenByOthers.add(cluster.named("n3").id());
        assertThat(refused(join(4, JoinStrategy.REPLACE), Kind.FULL)).contains("no dead member");
        assertThat(journal.lines()).anyMatch(it -> it.contains("n1 is connected to it: not dead"));
    }

    @Test
    void confirmingAFailureTakesTheFullTimeout() throws InterruptedException {
        bootstrap(3);
        cluster.kill(3);
        joined(join(4, JoinStrategy.REPLACE));
        assertThat(Duration.ofNanos(clock.nanos())).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(60));
    }

    /** elastic-etcd's default is such an address, and it went into the list of every member. */
    @Test
    void aLoopbackPeerUrlIsRefused() throws InterruptedException {
        bootstrap(3);
        clusterSize = 7;
        cluster.addUnstarted("tcp://10.9.9.9:2380"); // the joiner would dial an HTTP URL
        assertThat(refused(join(4, JoinStrategy.REPLACE), Kind.USAGE))
                .contains(cluster.peer(4) + " to members on other hosts")
                .contains("set --initial-advertise-peer-urls to a routable address");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void theNameOrAddressOfALiveMemberIsRefused() throws InterruptedException {
        bootstrap(3);
        clusterSize = 5;
        assertThat(refused(join(4, "n2", JoinStrategy.REPLACE), Kind.USAGE))
                .contains("the member n2 is running at " + cluster.peer(2), "choose another name");
        assertThat(refused(join(2, "n9", JoinStrategy.REPLACE), Kind.USAGE)).contains("choose another address");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aMemberThatCannotBeProbedIsNotSaidToRun() throws InterruptedException {
        bootstrap(3);
        clusterSize = 5;
        cluster.requireTls(2);
        assertThat(refused(join(4, "n2", JoinStrategy.REPLACE), Kind.USAGE))
                .startsWith("the member n2 may still be running at https://")
                .contains("connection refused", "choose another name");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void anotherJoinerIsWaitedForAndAnAbandonedLockTakenOver() throws InterruptedException {
        bootstrap(3);
        clusterSize = 5;
        cluster.abandonLock("n8 x");
        cluster.lockIsAlive = true;
        assertThat(refused(join(4, JoinStrategy.ADD), Kind.RACE)).contains("try again");
        assertThat(cluster.changes).isEmpty();
        assertThat(journal.lines()).anyMatch(it -> it.contains("another node, n8, is joining"));
        cluster.lockIsAlive = false;
        joined(join(4, JoinStrategy.ADD));
        assertThat(journal.lines()).anyMatch(it -> it.contains("join of n8 was abandoned"));
    }

    @Test
    void aSourceThatListsTwoClustersIsRefused() throws Exception {
        bootstrap(3);
        try (var other = new FakeHttpCluster()) {
            other.cluster = 0xdef;
            source.with(other.start(1));
            assertThat(refused(join(4, JoinStrategy.ADD), Kind.USAGE)).contains("2 clusters (abc, def)");
        }
    }
}
