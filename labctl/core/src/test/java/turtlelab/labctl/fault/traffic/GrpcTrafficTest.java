package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.Event;
import turtlelab.api.KeyValue;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.labctl.fault.relay.ConnectionTap.Side;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

class GrpcTrafficTest extends TrafficFixture {

    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final byte[] CONFIRMATION = encode(WatchResponse.newBuilder().setCreated(true));
    private static final byte[] EVENTS = encode(WatchResponse.newBuilder()
            .addEvents(Event.newBuilder().setKv(KeyValue.newBuilder().setKey(KEY))));

    private final Map<Side, DefaultHttp2HeadersEncoder> encoders = new EnumMap<>(
            Map.of(Side.CLIENT, new DefaultHttp2HeadersEncoder(), Side.NODE, new DefaultHttp2HeadersEncoder()));

    @BeforeEach
    void greet() {
        sendFrame(Side.NODE, Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
        send(Side.CLIENT, ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));
    }

    private static byte[] frame(byte type, int flags, int stream, byte[] body) {
        return ByteBufUtil.getBytes(Unpooled.buffer()
                .writeMedium(body.length)
                .writeByte(type)
                .writeByte(flags)
                .writeInt(stream)
                .writeBytes(body));
    }

    private static byte[] encode(Message.Builder message) {
        var body = message.build().toByteArray();
        return ByteBuffer.allocate(5 + body.length)
                .put((byte) 0)
                .putInt(body.length)
                .put(body)
                .array();
    }

    private static byte[] join(byte[]... parts) {
        return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(parts));
    }

    private void sendFrame(Side sender, byte type, int flags, int stream, byte[] body) {
        assertThat(send(sender, frame(type, flags, stream, body))).isTrue();
    }

    private void sendHeaders(Side sender, int stream, int flags, Http2Headers headers) throws Exception {
        var block = Unpooled.buffer();
        encoders.get(sender).encodeHeaders(stream, headers, block);
        sendFrame(sender, Http2FrameTypes.HEADERS, flags, stream, ByteBufUtil.getBytes(block));
    }

    private void open(int stream, String method) throws Exception {
        sendHeaders(
                Side.CLIENT,
                stream,
                END_HEADERS,
                new DefaultHttp2Headers().path("/etcdserverpb." + method).add("content-type", "application/grpc"));
    }

    private void sendMessage(Side sender, int stream, Message.Builder message) {
        var body = message.build().toByteArray();
        sendFrame(
                sender,
                Http2FrameTypes.DATA,
                0,
                stream,
                ByteBuffer.allocate(5).putInt(1, body.length).array());
        sendFrame(sender, Http2FrameTypes.DATA, 0, stream, body);
    }

    private void watch(long id, long start) {
        var create = WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(start);
        sendMessage(Side.CLIENT, 1, WatchRequest.newBuilder().setCreateRequest(create));
        sendMessage(
                Side.NODE,
                1,
                WatchResponse.newBuilder()
                        .setCreated(true)
                        .setWatchId(id)
                        .setHeader(ResponseHeader.newBuilder().setRevision(8)));
    }

    @Test
    void watchesAreFollowedFromTheirCreationToTheirEnd() throws Exception {
        open(1, "Watch/Watch");
        watch(0, 0);
        watch(1, 3);
        sendMessage(Side.NODE, 1, WatchResponse.newBuilder().setWatchId(1).setCompactRevision(6));
        var event = Event.newBuilder().setKv(KeyValue.newBuilder().setKey(KEY).setModRevision(9));
        sendMessage(Side.NODE, 1, WatchResponse.newBuilder().addEvents(event));
        tap.close(Side.RELAY);

        assertThat(lines())
                .containsExactly(
                        "WATCH_CREATED watch k from now: created at revision 8",
                        "WATCH_CREATED watch k from revision 3: created at revision 8",
                        "WATCH_COMPACTED watch k: cancelled, since the history before revision 6 is compacted",
                        "WATCH_EVENTS watch k: PUT k at revision 9",
                        "WATCH_BROKEN watch k: the connection was reset");
        assertThat(recorder.stateOf("app").watches()).isEmpty();
    }

    @Test
    void aWatchKeepsItsFiltersAndItsLatestRevision() throws Exception {
        open(1, "Watch/Watch");
        var create = WatchCreateRequest.newBuilder().setKey(KEY).addFilters(WatchCreateRequest.FilterType.NOPUT);
        sendMessage(Side.CLIENT, 1, WatchRequest.newBuilder().setCreateRequest(create));
        var event = Event.newBuilder().setKv(KeyValue.newBuilder().setKey(KEY).setModRevision(9));
        sendMessage(Side.NODE, 1, WatchResponse.newBuilder().setCreated(true).addEvents(event));

        assertThat(events()).hasSize(2).allMatch(it -> it.flags().equals(Set.of(Flag.NO_PUTS)));
        assertThat(recorder.stateOf("app").watches().getFirst().delivered()).isEqualTo(9);
    }

    private void reconnect() {
        tap.close(Side.RELAY);
        tap = connect();
        encoders.put(Side.CLIENT, new DefaultHttp2HeadersEncoder());
        greet();
    }

    private void requestWatchWithoutEvents() throws Exception {
        recorder.setFaults("app", new ClientFaults(0, 0, "", true));
        open(1, "Watch/Watch");
        var create = WatchCreateRequest.newBuilder().setKey(KEY);
        sendMessage(Side.CLIENT, 1, WatchRequest.newBuilder().setCreateRequest(create));
        received.setLength(0);
    }

    /** The payload of the complete DATA frames that the client has got, since a client reads no others. */
    private byte[] receivedData() {
        var frames = Unpooled.copiedBuffer(received, ISO_8859_1);
        var data = Unpooled.buffer();
        while (frames.readableBytes() >= 9 && frames.readableBytes() >= 9 + frames.getMedium(frames.readerIndex())) {
            int length = frames.readMedium();
            assertThat(frames.readByte()).isEqualTo(Http2FrameTypes.DATA);
            data.writeBytes(frames.skipBytes(5), length);
        }
        return ByteBufUtil.getBytes(data);
    }

    /** Netty joins the messages that wait for a stream, and flow control can end a frame anywhere. */
    @Test
    void aWatchIsConfirmedButItsEventsAreWithheldHoweverTheyAreFramedAndRead() throws Exception {
        var both = join(CONFIRMATION, EVENTS);
        for (int end = 0; end <= both.length; end++) {
            for (int size : List.of(1, 7, 20, 9999)) {
                pieceSize = size;
                reconnect();
                requestWatchWithoutEvents();
                long confirmations = recorder.stateOf("app").count(Kind.WATCH_CREATED);

                send(
                        Side.NODE,
                        join(
                                frame(Http2FrameTypes.DATA, 0, 1, Arrays.copyOf(both, end)),
                                frame(Http2FrameTypes.DATA, 0, 1, Arrays.copyOfRange(both, end, both.length)),
                                frame(Http2FrameTypes.DATA, 0, 1, EVENTS)));

                assertThat(receivedData())
                        .as("a first frame of %d bytes, in reads of %d", end, size)
                        .startsWith(CONFIRMATION)
                        .hasSizeLessThan(both.length);
                assertThat(recorder.stateOf("app").count(Kind.WATCH_CREATED)).isEqualTo(confirmations + 1);
                assertThat(recorder.stateOf("app").count(Kind.WATCH_EVENTS)).isZero();
            }
        }
    }

    @Test
    void framesBeforeTheEventsPassUnchangedEvenIfTheWatchEndsMeanwhile() throws Exception {
        requestWatchWithoutEvents();
        open(3, "KV/Put");
        sendMessage(Side.CLIENT, 3, PutRequest.newBuilder().setKey(KEY));
        var frames = join(
                frame(Http2FrameTypes.PING, 0, 0, new byte[8]),
                frame(Http2FrameTypes.DATA, 0, 1, CONFIRMATION),
                frame(Http2FrameTypes.DATA, END_STREAM, 3, encode(PutResponse.newBuilder())));

        send(Side.NODE, Arrays.copyOf(frames, frames.length - 2));
        sendFrame(Side.CLIENT, Http2FrameTypes.RST_STREAM, 0, 1, new byte[4]);
        send(Side.NODE, Arrays.copyOfRange(frames, frames.length - 2, frames.length));

        assertThat(received.toString().getBytes(ISO_8859_1)).isEqualTo(frames);
        assertThat(events()).map(TrafficEvent::kind).containsExactly(Kind.WATCH_CREATED, Kind.WATCH_CLOSED, Kind.WRITE);
    }

    @Test
    void aFrameThatBeganBeforeTheWatchIsDeliveredWhole() throws Exception {
        var ping = frame(Http2FrameTypes.PING, 0, 0, new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
        for (int sent = 1; sent < ping.length; sent++) {
            reconnect();
            send(Side.NODE, Arrays.copyOf(ping, sent));
            requestWatchWithoutEvents();
            var rest = Arrays.copyOfRange(ping, sent, ping.length);

            send(Side.NODE, join(rest, frame(Http2FrameTypes.DATA, 0, 1, join(CONFIRMATION, EVENTS))));

            assertThat(received.toString().getBytes(ISO_8859_1))
                    .as("after %d bytes", sent)
                    .isEqualTo(join(rest, frame(Http2FrameTypes.DATA, 0, 1, CONFIRMATION)));
        }
    }

    @Test
    void interleavedCallsGetTheirOwnResults() throws Exception {
        for (int stream : List.of(1, 3, 5)) {
            open(stream, "KV/Put");
            sendMessage(Side.CLIENT, stream, PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + stream)));
        }
        sendHeaders(
                Side.NODE,
                3,
                END_HEADERS | END_STREAM,
                new DefaultHttp2Headers()
                        .add("grpc-status", "16")
                        .add("grpc-message", "etcdserver:%20invalid auth token"));
        sendFrame(Side.CLIENT, Http2FrameTypes.RST_STREAM, 0, 5, new byte[4]);
        sendMessage(Side.NODE, 1, PutResponse.newBuilder());

        assertThat(lines())
                .containsExactly(
                        "TOKEN_REFUSED put k3 = \"\": etcdserver: invalid auth token",
                        "FAILED put k5 = \"\": cancelled by the client",
                        "WRITE put k1 = \"\": applied at revision 0");
    }

    @Test
    void randomFramesAlwaysPass() throws Exception {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 200; i++) {
            tap = connect();
            greet();
            var body = new byte[random.nextInt(20)];
            random.nextBytes(body);
            sendFrame(Side.CLIENT, (byte) random.nextInt(10), random.nextInt(64), random.nextInt(2), body);
            tap.close(Side.CLIENT);
        }

        assertThat(events()).map(TrafficEvent::kind).contains(Kind.UNDECODED);
    }
}
