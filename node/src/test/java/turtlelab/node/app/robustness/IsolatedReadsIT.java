package turtlelab.node.app.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.grpc.Metadata;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Closer;
import turtlelab.node.differential.EtcdDescriptors;
import turtlelab.node.differential.ScriptGrpcClient;

/** Every reading call, at members that are cut off: only the local ones may succeed. */
@StartsCluster
class IsolatedReadsIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();

    /** Longer than a leader trusts the last confirmation of its quorum, for leases. */
    private static final int CONFIRMATION_MILLIS = 300;

    /** The election timeout, within the limit of its flag. */
    private static final int ELECTION_MILLIS = Math.min(TestTimeouts.millis(1500), 50_000);

    private static final List<Read> READS = """
            quorum KV/Range key: 'k'
            local  KV/Range key: 'k' serializable: true
            quorum KV/RangeStream key: 'k'
            local  KV/RangeStream key: 'k' serializable: true
            quorum KV/Txn success { request_range { key: 'k' } }
            quorum KV/Txn failure { request_range { key: 'k' } }
            quorum KV/Txn success { request_txn { success { request_range { key: 'k' } } } }
            quorum KV/Txn success { request_range { key: 'k' serializable: true } } \
                          failure { request_range { key: 'k' } }
            local  KV/Txn success { request_range { key: 'k' serializable: true } }
            local  KV/Txn compare { key: 'k' }
            local  Watch/Watch create_request { key: 'k' }
            quorum Lease/LeaseTimeToLive ID: 1
            quorum Lease/LeaseKeepAlive ID: 1
            local  Lease/LeaseLeases
            quorum Election/Leader name: 'e'
            quorum Election/Observe name: 'e'
            quorum Cluster/MemberList linearizable: true
            local  Cluster/MemberList
            quorum Maintenance/Alarm action: GET
            local  Maintenance/Status
            local  Maintenance/Hash
            local  Maintenance/HashKV
            local  Maintenance/Snapshot
            quorum Auth/Authenticate name: 'root' password: 'pw'
            quorum Auth/AuthStatus
            quorum Auth/UserGet name: 'root'
            quorum Auth/UserList
            quorum Auth/RoleGet role: 'root'
            quorum Auth/RoleList
            quorum /v2/keys/k?quorum=true "value"
            local  /v2/keys/k "value"
            local  /v2/members "peerURLs"
            quorum /health "health":"true"
            local  /health?serializable=true "health":"true"
            quorum /readyz?verbose [+]linearizable_read ok
            local  /livez?verbose [+]serializable_read ok
            """.lines().map(Read::parse).toList();

    private static final Set<String> WRITES = Set.of("""
                    Put DeleteRange Compact LeaseGrant LeaseRevoke Lock Unlock Campaign Proclaim \
                    Resign MemberAdd MemberRemove MemberUpdate MemberPromote Defragment Downgrade \
                    MoveLeader AuthEnable AuthDisable UserAdd UserDelete UserChangePassword \
                    UserGrantRole UserRevokeRole RoleAdd RoleDelete RoleGrantPermission \
                    RoleRevokePermission\
                    """.split(" "));

    private final Metadata headers = new Metadata();

    /**
     * A row of the table.
     *
     * @param text the request of a gRPC call, or a part of the successful response to a GET
     */
    private record Read(boolean isLocal, String call, String text) {
        static Read parse(String line) {
            var words = (line + " ").split(" +", 3);
            return new Read(words[0].equals("local"), words[1], words[2].strip());
        }
    }

    @Test
    void everyCallIsAReadOfTheTableOrAWrite() {
        var unlisted = new ArrayList<>(EtcdDescriptors.calls());
        unlisted.removeAll(READS.stream().map(Read::call).toList());
        assertThat(unlisted).map(it -> it.split("/", 2)[1]).hasSameElementsAs(WRITES);
    }

    @Test
    void aMemberThatIsCutOffServesOnlyLocalReads(@TempDir Path folder) throws Exception {
        try (var running = new Closer()) {
            var nodes = new ArrayList<TestNode>();
            var links = new ArrayList<ThrottlingProxy>();
            for (int i = 1; i <= 2; i++) {
                var node = running.add(new TestNode(folder, NETWORK, i));
                links.add(running.add(ThrottlingProxy.at(NETWORK.address(10 + i), node.host())));
                nodes.add(node.reachedAt(links.getLast().url()));
            }
            start(nodes);
            fill(nodes.getFirst());
            eventually(
                    "every read succeeds at every member",
                    () -> successfulReads(nodes),
                    it -> it.size() == READS.size() * nodes.size());

            for (var link : links) {
                link.block();
            }
            try (var client = connect(nodes.getFirst())) {
                var put = open(client, "KV/Put", "key: 'k' value: 'new'");
                assertThat(String.valueOf(put.next(CONFIRMATION_MILLIS))).doesNotStartWith("{");
            }

            var local = READS.stream().filter(Read::isLocal).toList();
            assertThat(successfulReads(nodes))
                    .containsExactlyElementsOf(
                            nodes.stream().flatMap(_ -> local.stream()).toList());
        }
    }

    /** With this election timeout, the leader has not stepped down when the reads arrive. */
    private static void start(List<TestNode> nodes) throws Exception {
        var cluster = nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
        for (var node : nodes) {
            node.start(cluster, "--election-timeout=" + ELECTION_MILLIS, "--bcrypt-cost=4");
        }
        nodes.forEach(TestNode::awaitHealth);
    }

    private void fill(TestNode node) throws Exception {
        assertThat(node.put("k", "old")).isTrue();
        try (var client = connect(node)) {
            for (var write : List.of(
                    "KV/Put key: 'k' value: 'old'",
                    "Lease/LeaseGrant ID: 1 TTL: 3600",
                    "Election/Campaign name: 'e' lease: 1",
                    "Auth/RoleAdd name: 'root'",
                    "Auth/UserAdd name: 'root' password: 'pw'",
                    "Auth/UserGrantRole user: 'root' role: 'root'",
                    "Auth/AuthEnable ")) {
                var words = write.split(" ", 2);
                assertThat(client.unary(words[0], words[1])).as(write).startsWith("{");
            }
            var login = client.unary("Auth/Authenticate", "name: 'root' password: 'pw'");
            headers.put(
                    Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                    login.replaceAll(".*token: \"(.*)\".*", "$1"));
        }
    }

    /** Makes all reads at all nodes at once, since those that fail may take seconds. */
    private List<Read> successfulReads(List<TestNode> nodes) throws Exception {
        var calls = new ArrayList<Callable<Boolean>>();
        for (var node : nodes) {
            READS.forEach(read -> calls.add(() -> succeeds(read, node)));
        }
        var successful = new ArrayList<Read>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = threads.invokeAll(calls);
            for (int i = 0; i < results.size(); i++) {
                if (results.get(i).get()) {
                    successful.add(READS.get(i % READS.size()));
                }
            }
        }
        return successful;
    }

    private boolean succeeds(Read read, TestNode node) throws Exception {
        if (read.call().startsWith("/")) {
            return node.fetch(read.call()).contains(read.text());
        }
        try (var client = connect(node)) {
            var call = open(client, read.call(), read.text());
            return String.valueOf(call.next(TestTimeouts.millis(15_000))).startsWith("{");
        }
    }

    private ScriptGrpcClient.OpenCall open(ScriptGrpcClient client, String name, String request) throws Exception {
        var own = new Metadata(); // a call adds to its headers
        own.merge(headers);
        var call = client.open(name, own);
        call.send(request);
        call.halfClose();
        return call;
    }

    private static ScriptGrpcClient connect(TestNode node) {
        return new ScriptGrpcClient(new InetSocketAddress(node.host(), 2379));
    }
}
