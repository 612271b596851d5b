package turtlelab.node.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Closer;

/** Requests beyond etcd's 1.5 MiB, for a member whose {@code --max-request-bytes} allows them. */
final class MaxRequestBytesIT {
    private static final String ALLOWED = "--max-request-bytes=5000000";
    private static final ByteString VALUE = ByteString.copyFrom(new byte[3_000_000]);
    private static final ByteString KEY = ByteString.copyFromUtf8("large");

    @TempDir
    private Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();
    private final Map<TestNode, ManagedChannel> channels = new HashMap<>();

    @AfterEach
    void stopAll() throws Exception {
        for (var channel : channels.values()) {
            channel.shutdownNow().awaitTermination(TestTimeouts.seconds(20), TimeUnit.SECONDS);
        }
        running.close();
    }

    /** Forwarded by a member that allows it, and sent on by one that does not. */
    @Test
    void theOthersTakeItWhateverTheirOwnFlagIs() throws Exception {
        var large = node(1);
        var usual = node(2);
        var all = large.entry() + "," + usual.entry();
        large.start(all, ALLOWED);
        usual.start(all);
        large.awaitHealth();
        usual.awaitHealth();
        for (var leader : List.of(usual, large, usual)) {
            lead(leader, leader == usual ? large : usual);
            var _ = kv(large)
                    .put(PutRequest.newBuilder().setKey(KEY).setValue(VALUE).build());
            for (var node : List.of(large, usual)) {
                var read = kv(node).range(RangeRequest.newBuilder().setKey(KEY).build());
                assertThat(read.getKvs(0).getValue()).isEqualTo(VALUE);
            }
        }
        var refused = PutRequest.newBuilder().setKey(KEY).setValue(VALUE.substring(1_300_000));
        assertThatThrownBy(() -> kv(usual).put(refused.build()))
                .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
    }

    private static void lead(TestNode wanted, TestNode other) {
        var self = wanted.node().replica().self();
        eventually("the transferee leads", () -> {
            if (wanted.node().replica().status().leader().equals(self)) {
                return true;
            }
            var _ = other.node().replica().transferLeadership(self).join();
            return false;
        });
    }

    private KVGrpc.KVBlockingStub kv(TestNode node) {
        var channel = channels.computeIfAbsent(
                node,
                _ -> NettyChannelBuilder.forAddress(new InetSocketAddress(node.host(), 2379))
                        .usePlaintext()
                        .maxInboundMessageSize(VALUE.size() + 1000)
                        .build());
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(TestTimeouts.seconds(20), TimeUnit.SECONDS);
    }

    private TestNode node(int number) {
        return running.add(new TestNode(directory, network, number));
    }
}
