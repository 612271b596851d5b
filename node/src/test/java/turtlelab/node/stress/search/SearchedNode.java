package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import turtlelab.api.AlarmRequest;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

/** A node with a small heap in a process of its own, and the well-behaved client that prepares and inspects it. */
final class SearchedNode implements AutoCloseable {
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    private final Path directory;
    private final TestNode node;
    private final ManagedChannel channel;
    private final ServerProcess process;

    SearchedNode(Path directory, TestNetwork network) {
        this.directory = directory;
        this.node = new TestNode(directory, network, 1);
        var command = new ArrayList<>(node.flags(node.entry()));
        command.add("--bcrypt-cost=4");
        var other = System.getProperty("search.program");
        command.addFirst(
                other == null ? BuiltPrograms.program("node/bin/turtled").toString() : other);
        var environment = Map.of("TURTLED_HEAP", System.getProperty("search.heap", "96m"), "TURTLED_JIT", "c1");
        process = ServerProcess.start(directory.resolve("node.log"), environment, command);
        channel = NettyChannelBuilder.forAddress(address()).usePlaintext().build();
    }

    InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.ofLiteral(node.host()), 2379);
    }

    /** Waits for a value, but fails at once if the process ends. */
    <T> T await(String what, Callable<T> read, Predicate<T> expected) {
        return eventually(
                what,
                () -> {
                    assertAlive();
                    return read.call();
                },
                expected);
    }

    void assertAlive() {
        assertThat(process.isAlive()).as("the node is alive").isTrue();
    }

    String log() {
        return process.output();
    }

    /** Returns the revision of a linearizable read, as soon as the node serves one. */
    long awaitRevision() {
        var read = RangeRequest.newBuilder().setKey(ALL_KEYS).build();
        return await(
                "the node serves a read",
                () -> {
                    channel.resetConnectBackoff();
                    disarmAlarms();
                    return kv().range(read).getHeader().getRevision();
                },
                it -> it > 0);
    }

    /** Writes the first keys of a shape, up to the first refusal. */
    void store(DataShape data, int keys) {
        var lease = LeaseGrantRequest.newBuilder()
                .setID(DataShape.LEASE)
                .setTTL(100_000)
                .build();
        tryCall(() ->
                LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(timeout()).leaseGrant(lease));
        for (int first = 0; first < Math.min(keys, data.keys()); first += data.keysPerTxn()) {
            var txn = data.txnFrom(first);
            if (!tryCall(() -> kv().txn(txn))) {
                return;
            }
        }
    }

    void deleteAll() {
        var all = DeleteRangeRequest.newBuilder()
                .setKey(ALL_KEYS)
                .setRangeEnd(ALL_KEYS)
                .build();
        tryCall(() -> kv().deleteRange(all));
    }

    /** Leaves one small key. The second compaction drops the deletions, which the first has to keep. */
    void discardData() {
        awaitRevision();
        deleteAll();
        compact();
        var put = PutRequest.newBuilder().setKey(ALL_KEYS).build();
        await(
                "the node accepts a put",
                () -> {
                    disarmAlarms();
                    return kv().put(put);
                },
                PutResponse::hasHeader);
        compact();
    }

    private void compact() {
        var compaction = CompactionRequest.newBuilder()
                .setRevision(awaitRevision())
                .setPhysical(true)
                .build();
        tryCall(() -> kv().compact(compaction));
    }

    private void disarmAlarms() {
        var maintenance = MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(timeout());
        for (var alarm : maintenance.alarm(AlarmRequest.getDefaultInstance()).getAlarmsList()) {
            var _ = maintenance.alarm(AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(alarm.getMemberID())
                    .setAlarm(alarm.getAlarm())
                    .build());
        }
    }

    /** Makes a call that needs much of the budgets for requests and responses, and returns the response's size. */
    int exchangeLargeMessages() {
        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(ALL_KEYS)
                .setValue(ByteString.copyFrom(new byte[1_500_000]));
        for (int i = 0; i < 5; i++) {
            txn.addSuccessBuilder().getRequestRangeBuilder().setKey(ALL_KEYS);
        }
        return kv().withMaxInboundMessageSize(Integer.MAX_VALUE)
                .txn(txn.build())
                .getSerializedSize();
    }

    /** The size of the reachable objects in MiB, after a full garbage collection. */
    long measureLiveHeap() throws IOException, InterruptedException {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var command = List.of(jcmd, String.valueOf(process.pid()), "GC.class_histogram");
        try (var histogram = ServerProcess.start(Files.createTempFile(directory, "heap", ".txt"), Map.of(), command)) {
            histogram.exitWithin(60);
            var text = histogram.output().strip();
            return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1)) >> 20;
        }
    }

    private boolean tryCall(Supplier<?> call) {
        try {
            var _ = call.get();
            return true;
        } catch (StatusRuntimeException e) {
            assertAlive();
            assertThat(e.getStatus().getDescription()).matches(RefusalCheck::isDocumented, "a documented refusal");
            return false;
        }
    }

    private KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(timeout());
    }

    private static Duration timeout() {
        return TestTimeouts.ofSeconds(120);
    }

    /** Kills the node. */
    @Override
    public void close() {
        channel.shutdownNow();
        process.close();
    }
}
