package turtlelab.node.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.SnapshotRequest;
import turtlelab.api.TxnRequest;
import turtlelab.api.WatchCancelRequest;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.node.differential.OracleServer;

/** Tests gRPC streams whose clients request a lot or read slowly. */
@Tag(LongTags.LOAD)
final class StreamPressureIT {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int MEBI = 1 << 20;
    private static final Pattern SNAPSHOT_LINE =
            Pattern.compile("\\{\"result\":\\{(?:\"remaining_bytes\":\"([0-9]+)\",)?"
                    + "\"blob\":\"([A-Za-z0-9+/=]+)\",\"version\":\"3.5.0\"}}");

    @TempDir
    private static Path directory;

    private static OracleServer node;

    private ManagedChannel channel;

    @BeforeAll
    static void start() throws Exception {
        node = OracleServer.startNode(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @BeforeEach
    void connect() {
        channel = channel();
    }

    @AfterEach
    void disconnect() throws InterruptedException {
        channel.shutdownNow().awaitTermination(TestTimeouts.seconds(20), TimeUnit.SECONDS);
        eventually(
                "all watch streams are closed", () -> metric("etcd_debugging_mvcc_watch_stream_total"), it -> it == 0);
    }

    @Test
    void tenThousandWatchesOnOneStreamReceiveOneWrite() throws Exception {
        var stream = watch(channel);
        stream.take(Integer.MAX_VALUE);
        for (int i = 0; i < 10_000; i++) {
            stream.send(create(KEY));
        }
        stream.await(10_000);
        put(KEY, 1);
        var ids = new boolean[10_000];
        for (int i = 0; i < ids.length; i++) {
            var told = stream.next();
            assertThat(told.getEventsCount()).isOne();
            ids[(int) told.getWatchId()] = true;
        }
        for (boolean wasTold : ids) {
            assertThat(wasTold).isTrue();
        }
    }

    @Test
    void aStormOfCreationsAndCancellationsLeavesNoWatchBehind() throws Exception {
        var stream = watch(channel);
        stream.take(Integer.MAX_VALUE);
        for (int id = 0; id < 5000; id++) {
            stream.send(create(KEY));
            var cancel = WatchCancelRequest.newBuilder().setWatchId(id);
            stream.send(WatchRequest.newBuilder().setCancelRequest(cancel).build());
        }
        stream.await(10_000);
        assertThat(metric("etcd_debugging_mvcc_watcher_total")).isZero();
        assertThat(metric("etcd_debugging_mvcc_watch_stream_total")).isOne();
    }

    @Test
    void aClientThatDoesNotReadCostsABoundAndMissesNothingWhenItDoes() throws Exception {
        var silent = watch(channel);
        silent.take(1);
        silent.send(create(KEY));
        silent.await(1);
        long from = revision();
        var others = channel();
        try {
            var reader = watch(others);
            reader.take(Integer.MAX_VALUE);
            reader.send(create(KEY));
            reader.await(1);
            for (int i = 0; i < 200; i++) {
                put(KEY, 50_000);
            }
            for (long next = from + 1; next <= from + 200; next++) {
                next = reader.received(next);
            }
            // Of ten megabytes the node holds those in flight and one queued mebibyte.
            assertThat(metric("etcd_debugging_mvcc_pending_events_total")).isBetween(1.0, 2.0 * MEBI / 50_000);
        } finally {
            others.shutdownNow();
        }
        silent.take(Integer.MAX_VALUE);
        for (long next = from + 1; next <= from + 200; next++) {
            next = silent.received(next);
        }
    }

    @Test
    void aKeepaliveClientThatNeverReadsDoesNotBlockOthers() throws Exception {
        var lease = LeaseGrpc.newBlockingStub(channel);
        var id = lease.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
                .getID();
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        for (int i = 0; i < 50; i++) {
            var deaf = new Stream<>(channel, LeaseGrpc.getLeaseKeepAliveMethod());
            for (int j = 0; j < 400; j++) {
                deaf.send(request);
            }
        }
        var others = channel();
        try {
            var received = new Stream<>(others, LeaseGrpc.getLeaseKeepAliveMethod());
            received.take(1);
            received.send(request);
            LeaseKeepAliveResponse response = received.next();
            assertThat(response.getTTL()).isEqualTo(600);
        } finally {
            others.shutdownNow();
        }
    }

    @Test
    void aRevisionThatIsTooLargeForOneMessageIsSplitWhereThatIsWanted() throws Exception {
        var stream = watch(channel);
        stream.take(Integer.MAX_VALUE);
        // fragment = true is field 8, which the library's messages lack.
        var wanted = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("f"))
                .setRangeEnd(ByteString.copyFromUtf8("g"))
                .setPrevKv(true)
                .mergeFrom(new byte[] {0x40, 1});
        stream.send(WatchRequest.newBuilder().setCreateRequest(wanted).build());
        stream.await(1);
        large();
        stream.next();
        large();
        var first = stream.next();
        var second = stream.next();
        assertThat(first.getFragment()).isTrue();
        assertThat(second.getFragment()).isFalse();
        assertThat(first.getHeader().getRevision()).isEqualTo(second.getHeader().getRevision());
        assertThat(first.getEventsCount() + second.getEventsCount()).isEqualTo(10);
        assertThat(first.getSerializedSize()).isLessThan(3 * MEBI / 2 + 1000);
    }

    @Test
    void aSnapshotStreamCountsDownAndEndsWithItsOwnChecksum() throws Exception {
        put(KEY, 100_000);
        var blobs = ByteString.EMPTY;
        long left = Long.MAX_VALUE;
        var responses = MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TestTimeouts.seconds(60), TimeUnit.SECONDS)
                .snapshot(SnapshotRequest.getDefaultInstance());
        while (responses.hasNext()) {
            var response = responses.next();
            assertThat(response.getRemainingBytes()).isLessThanOrEqualTo(left);
            left = response.getRemainingBytes();
            blobs = blobs.concat(response.getBlob());
        }
        assertThat(left).isZero();
        var bytes = blobs.toByteArray();
        var content = Arrays.copyOf(bytes, bytes.length - 32);
        assertThat(MessageDigest.getInstance("SHA-256").digest(content))
                .isEqualTo(Arrays.copyOfRange(bytes, content.length, bytes.length));
    }

    @Test
    void sixteenSnapshotsAreSentAtOnceAndTheNextHasItsTurnWhenOneEnds() throws Exception {
        put(KEY, MEBI);
        var stalled = new ArrayList<Stream<SnapshotRequest, ?>>();
        for (int i = 0; i < 16; i++) {
            var stream = new Stream<>(channel, MaintenanceGrpc.getSnapshotMethod());
            stream.take(1);
            stream.send(SnapshotRequest.getDefaultInstance());
            stream.call.halfClose();
            stream.await(1);
            stalled.add(stream);
        }
        assertThatThrownBy(this::beginSnapshot).hasMessageContaining("too many requests");
        stalled.getFirst().call.cancel("enough", null);
        assertThat(beginSnapshot()).isPositive();
    }

    private long beginSnapshot() {
        return MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TestTimeouts.seconds(60), TimeUnit.SECONDS)
                .snapshot(SnapshotRequest.getDefaultInstance())
                .next()
                .getRemainingBytes();
    }

    /** As etcd 3.4.23 frames it. */
    @Test
    void theGatewayStreamsASnapshotInLinesThatCountDownToItsChecksum() throws Exception {
        put(KEY, MEBI);
        var request = HttpRequest.newBuilder(URI.create(node.url() + "/v3/maintenance/snapshot"))
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        var response = HTTP.send(request, BodyHandlers.ofString());
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
        assertThat(response.body()).endsWith("\"}}\n");
        var lines = response.body().lines().toList();
        var sent = 0L;
        var told = new ArrayList<Long>();
        for (var line : lines) {
            var parts = SNAPSHOT_LINE.matcher(line);
            assertThat(parts.matches()).as(line.substring(0, 60)).isTrue();
            sent += Base64.getDecoder().decode(parts.group(2)).length;
            told.add(sent + (parts.group(1) == null ? 0 : Long.parseLong(parts.group(1))));
        }
        var content = sent - 32;
        assertThat(lines).hasSizeGreaterThan(4);
        assertThat(told.subList(0, told.size() - 1)).allMatch(total -> total == content);
        assertThat(lines.subList(0, lines.size() - 2)).allMatch(it -> it.contains("remaining"));
        assertThat(lines.subList(lines.size() - 2, lines.size())).noneMatch(it -> it.contains("remaining"));
    }

    private static ManagedChannel channel() {
        return NettyChannelBuilder.forAddress(node.address())
                .usePlaintext()
                .maxInboundMessageSize(16 * MEBI)
                .flowControlWindow(64 << 10)
                .build();
    }

    private static Stream<WatchRequest, WatchResponse> watch(ManagedChannel channel) {
        return new Stream<>(channel, WatchGrpc.getWatchMethod());
    }

    private static WatchRequest create(ByteString key) {
        var create = WatchCreateRequest.newBuilder().setKey(key);
        return WatchRequest.newBuilder().setCreateRequest(create).build();
    }

    private static PutRequest bytes(ByteString key, int size) {
        return PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFrom(new byte[size]))
                .build();
    }

    private void put(ByteString key, int size) {
        KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TestTimeouts.seconds(30), TimeUnit.SECONDS)
                .put(bytes(key, size));
    }

    private void large() {
        var txn = TxnRequest.newBuilder();
        for (int i = 0; i < 10; i++) {
            var put = bytes(ByteString.copyFromUtf8("f" + i), 140_000);
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TestTimeouts.seconds(30), TimeUnit.SECONDS)
                .txn(txn.build());
    }

    private long revision() {
        return KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TestTimeouts.seconds(30), TimeUnit.SECONDS)
                .range(RangeRequest.newBuilder().setKey(KEY).setCountOnly(true).build())
                .getHeader()
                .getRevision();
    }

    private static double metric(String name) {
        var page = HttpRequest.newBuilder(URI.create(node.url() + "/metrics")).build();
        try {
            return HTTP.send(page, BodyHandlers.ofLines())
                    .body()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(name, e);
        }
    }

    /** A call that receives responses only on demand. */
    private static final class Stream<Q, A> extends ClientCall.Listener<A> {
        private final LinkedBlockingQueue<A> responses = new LinkedBlockingQueue<>();
        private final ClientCall<Q, A> call;

        Stream(ManagedChannel channel, MethodDescriptor<Q, A> method) {
            call = channel.newCall(method, CallOptions.DEFAULT);
            call.start(this, new Metadata());
        }

        void send(Q request) {
            call.sendMessage(request);
        }

        void take(int count) {
            call.request(count);
        }

        @Override
        public void onMessage(A response) {
            responses.add(response);
        }

        A next() throws InterruptedException {
            var response = responses.poll(TestTimeouts.seconds(30), TimeUnit.SECONDS);
            assertThat(response).as("an answer within thirty seconds").isNotNull();
            return response;
        }

        void await(int count) throws InterruptedException {
            for (int i = 0; i < count; i++) {
                next();
            }
        }

        /** The last revision of the next response, which must start at the given one. */
        long received(long revision) throws InterruptedException {
            var events = ((WatchResponse) next()).getEventsList();
            assertThat(events.getFirst().getKv().getModRevision()).isEqualTo(revision);
            return events.getLast().getKv().getModRevision();
        }
    }
}
