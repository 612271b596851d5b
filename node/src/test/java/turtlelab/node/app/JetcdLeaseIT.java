package turtlelab.node.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.PutOption;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.base.Closer;
import turtlelab.node.base.TimeSource;

/** Tests that jetcd keeps leases alive on full nodes until it closes. The tests mostly wait. */
@Execution(ExecutionMode.CONCURRENT)
@StartsCluster
final class JetcdLeaseIT {
    /** jetcd renews a lease after a third of its TTL, and the rest must outlast a stall of the machine. */
    private static final int TTL_SECONDS = TestTimeouts.seconds(9);

    private static final Duration LONGER_THAN_THE_TTL = Duration.ofSeconds(TTL_SECONDS + 2);
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    @TempDir
    private Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    @Test
    void aLeaseThatIsKeptAliveOutlivesItsTtlAndItsLeader() throws Exception {
        var nodes = start(3);
        var client = client(nodes);
        var lease = keptAlive(client);
        var key = bytes("here");
        var leased = PutOption.builder().withLeaseId(lease).build();
        wait(client.getKVClient().put(key, bytes("yes"), leased));

        assertOutlivesItsTtl(client, key);
        nodes.stream().filter(JetcdLeaseIT::leads).findFirst().orElseThrow().close();
        assertOutlivesItsTtl(client, key);

        client.close();
        var other = client(nodes);
        eventually(
                "the leased key is gone",
                TIMEOUT,
                () -> wait(other.getKVClient().get(key)).getKvs(),
                List::isEmpty);
    }

    @Test
    void aLockAndAnElectionPassOnWhenTheirHolderIsGone() throws Exception {
        var nodes = start(1);
        var holder = client(nodes);
        var held = keptAlive(holder);
        wait(holder.getLockClient().lock(bytes("lock"), held));
        wait(holder.getElectionClient().campaign(bytes("office"), held, bytes("old")));

        var next = client(nodes);
        var lease = wait(next.getLeaseClient().grant(600)).getID();
        var lock = next.getLockClient().lock(bytes("lock"), lease);
        var office = next.getElectionClient().campaign(bytes("office"), lease, bytes("new"));
        var changed = CompletableFuture.anyOf(lock, office);
        assertThatThrownBy(() -> changed.get(LONGER_THAN_THE_TTL.toSeconds(), TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class);

        holder.close();
        wait(lock);
        wait(office);
        var leader = wait(next.getElectionClient().leader(bytes("office")));
        assertThat(leader.getKv().getValue()).isEqualTo(bytes("new"));
    }

    private long keptAlive(Client client) throws Exception {
        // The first keepalive loads so many classes that a short lease could expire meanwhile.
        var patient = wait(client.getLeaseClient().grant(600)).getID();
        wait(client.getLeaseClient().keepAliveOnce(patient));
        wait(client.getKVClient().put(bytes("warm"), bytes("up")));
        wait(client.getKVClient().get(bytes("warm")));
        var lease = wait(client.getLeaseClient().grant(TTL_SECONDS)).getID();
        client.getLeaseClient().keepAlive(lease, new StreamObserver<LeaseKeepAliveResponse>() {
            @Override
            public void onNext(LeaseKeepAliveResponse answer) {}

            @Override
            public void onError(Throwable error) {}

            @Override
            public void onCompleted() {}
        });
        return lease;
    }

    /** A read that fails while there is no leader is inconclusive. */
    private static boolean isGone(Client client, ByteSequence key) {
        try {
            return wait(client.getKVClient().get(key)).getCount() == 0;
        } catch (Exception _) {
            return false;
        }
    }

    private Client client(List<TestNode> nodes) {
        var urls = nodes.stream().map(it -> URI.create(it.clientUrl())).toList();
        return running.add(Client.builder().endpoints(urls).build());
    }

    private static boolean leads(TestNode node) {
        var status = node.node().replica().status();
        return status.leader().equals(status.self());
    }

    private List<TestNode> start(int count) throws Exception {
        var nodes = IntStream.rangeClosed(1, count)
                .mapToObj(i -> running.add(new TestNode(directory, network, i)))
                .toList();
        var list = nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
        for (var node : nodes) {
            node.start(list);
        }
        nodes.forEach(TestNode::awaitHealth);
        return nodes;
    }

    private static void assertOutlivesItsTtl(Client client, ByteSequence key) {
        long end = TimeSource.SYSTEM.deadline(LONGER_THAN_THE_TTL);
        boolean gone =
                eventually("the TTL has passed", () -> isGone(client, key), it -> it || TimeSource.SYSTEM.isPast(end));
        assertThat(gone).as("the leased key is gone").isFalse();
    }

    private static <T> T wait(CompletableFuture<T> future) throws Exception {
        return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
