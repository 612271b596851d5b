package turtlelab.labctl.fault.traffic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A decoder of an HTTP/2 connection. It only reads frames, and leaves flow control and settings to the two ends. */
final class Http2Decoder implements ProtocolDecoder {
    private static final int PREFACE_BYTES = 24;

    private final CallDecoder.Listener listener;
    private final Map<Integer, CallDecoder> calls = new LinkedHashMap<>();
    private final FrameDecoder requestFrames = new FrameDecoder(new RequestListener(), PREFACE_BYTES);
    private final FrameDecoder responseFrames = new FrameDecoder(new ResponseListener(), 0);
    private final EmbeddedChannel requests = ProtocolDecoder.embed(requestFrames);
    private final EmbeddedChannel responses = ProtocolDecoder.embed(responseFrames);

    Http2Decoder(CallDecoder.Listener listener) {
        this.listener = listener;
    }

    @Override
    public void readFromClient(byte[] bytes) {
        requests.writeInbound(Unpooled.wrappedBuffer(bytes));
    }

    @Override
    public void readFromNode(byte[] bytes) {
        responses.writeInbound(Unpooled.wrappedBuffer(bytes));
    }

    @Override
    public Collection<CallDecoder> calls() {
        return calls.values();
    }

    @Override
    public boolean awaitsFrame() {
        return responseFrames.retainedBytes() == 0;
    }

    @Override
    public long retainedBytes() {
        return MAX_HEADER_BYTES + requestFrames.retainedBytes() + responseFrames.retainedBytes();
    }

    private Optional<CallDecoder> find(int stream) {
        return Optional.ofNullable(calls.get(stream));
    }

    private void end(int stream, String error, boolean isByClient) {
        Optional.ofNullable(calls.remove(stream)).ifPresent(it -> it.end(new CallDecoder.Ending(error, isByClient)));
    }

    private static final class FrameDecoder extends ByteToMessageDecoder {
        private final DefaultHttp2FrameReader reader =
                new DefaultHttp2FrameReader(new DefaultHttp2HeadersDecoder(false, MAX_HEADER_BYTES));
        private final FrameListener frames;
        private int prefaceLeft;

        FrameDecoder(FrameListener frames, int prefaceBytes) {
            this.frames = frames;
            this.prefaceLeft = prefaceBytes;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) throws Http2Exception {
            reader.maxFrameSize(Http2CodecUtil.MAX_FRAME_SIZE_UPPER_BOUND);
            reader.headersConfiguration().maxHeaderTableSize(MAX_HEADER_BYTES);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> unused) throws Http2Exception {
            int skipped = Math.min(prefaceLeft, bytes.readableBytes());
            prefaceLeft -= skipped;
            // Netty's reader would take the header of an unfinished frame, which must count as retained.
            if (HeldFrame.beginsWithFrame(bytes.skipBytes(skipped))) {
                int length = Http2CodecUtil.FRAME_HEADER_LENGTH + bytes.getUnsignedMedium(bytes.readerIndex());
                reader.readFrame(context, bytes.readSlice(length), frames);
            }
        }

        long retainedBytes() {
            return actualReadableBytes();
        }
    }

    /** A listener that treats headers alike with and without a priority. */
    private abstract static class FrameListener extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast)
                throws Http2Exception {
            onHeadersRead(context, stream, headers, padding, isLast);
        }
    }

    private final class RequestListener extends FrameListener {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context, int stream, Http2Headers headers, int padding, boolean isLast) {
            if (headers.path() != null) {
                boolean isGrpc = headers.get("content-type", "").toString().startsWith("application/grpc");
                calls.put(
                        stream,
                        CallDecoder.open(
                                String.valueOf(headers.method()), headers.path().toString(), isGrpc, listener));
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast) {
            find(stream).ifPresent(it -> it.readRequest(ByteBufUtil.getBytes(data)));
            return 0;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int stream, long code) {
            end(stream, "cancelled by the client", true);
        }
    }

    private final class ResponseListener extends FrameListener {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context, int stream, Http2Headers headers, int padding, boolean isLast) {
            if (headers.status() != null) {
                find(stream)
                        .ifPresent(it ->
                                it.readStatus(Integer.parseInt(headers.status().toString())));
            }
            if (isLast) {
                int code = headers.getInt("grpc-status", 0);
                var message = headers.get("grpc-message", "gRPC status " + code).toString();
                end(stream, code == 0 ? "" : QueryStringDecoder.decodeComponent(message.replace("+", "%2B")), false);
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast) {
            find(stream).ifPresent(it -> it.readResponse(ByteBufUtil.getBytes(data)));
            if (isLast) {
                end(stream, "", false);
            }
            return 0;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int stream, long code) {
            end(stream, "the server reset the stream", false);
        }
    }
}
