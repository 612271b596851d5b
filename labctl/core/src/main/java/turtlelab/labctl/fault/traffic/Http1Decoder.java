package turtlelab.labctl.fault.traffic;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A decoder of an HTTP/1 connection, whose responses come in the order of its requests. */
final class Http1Decoder implements ProtocolDecoder {
    private static final Pattern MEMBER_LIST =
            Pattern.compile("(POST /v3[a-z]*/cluster/member/list|GET /v2/(machines|members/?))(\\?.*)?");

    private final CallDecoder.Listener listener;
    private final Deque<Exchange> exchanges = new ArrayDeque<>();
    private final EmbeddedChannel requests = ProtocolDecoder.embed(new HttpRequestDecoder(limits()));
    private final EmbeddedChannel responses = ProtocolDecoder.embed(new ResponseDecoder());

    /** Whether the current response is one such as "100 Continue", which the real one follows. */
    private boolean isInterim;

    /** Whether the node may have sent a part of the current response. */
    private boolean isWithinResponse;

    private record Exchange(CallDecoder call, boolean isHead, boolean listsMembers) {}

    Http1Decoder(CallDecoder.Listener listener) {
        this.listener = listener;
    }

    private static HttpDecoderConfig limits() {
        return new HttpDecoderConfig().setMaxInitialLineLength(MAX_HEADER_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES);
    }

    @Override
    public void readFromClient(byte[] bytes) {
        decode(requests, bytes, this::decodeRequest);
    }

    @Override
    public void readFromNode(byte[] bytes) {
        isWithinResponse |= bytes.length > 0;
        decode(responses, bytes, this::decodeResponse);
    }

    private static void decode(EmbeddedChannel channel, byte[] bytes, Consumer<HttpObject> receiver) {
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        for (HttpObject part = channel.readInbound(); part != null; part = channel.readInbound()) {
            if (part.decoderResult().isFailure()) {
                throw new IllegalArgumentException("malformed HTTP");
            }
            receiver.accept(part);
            ReferenceCountUtil.release(part);
        }
    }

    private void decodeRequest(HttpObject part) {
        if (part instanceof HttpRequest it) {
            exchanges.add(new Exchange(
                    CallDecoder.open(it.method().name(), it.uri(), false, listener),
                    it.method().equals(HttpMethod.HEAD),
                    MEMBER_LIST.matcher(it.method() + " " + it.uri()).matches()));
        } else if (part instanceof HttpContent it && !exchanges.isEmpty()) {
            exchanges.getLast().call().readRequest(ByteBufUtil.getBytes(it.content()));
        }
    }

    private void decodeResponse(HttpObject part) {
        var call = exchanges.getFirst().call();
        if (part instanceof HttpResponse it) {
            if (it.status().code() == 101) {
                throw new IllegalArgumentException("the connection switches to another protocol");
            }
            isInterim = it.status().code() < 200;
            if (!isInterim) {
                call.readStatus(it.status().code());
            }
        } else if (part instanceof HttpContent it && !isInterim) {
            call.readResponse(ByteBufUtil.getBytes(it.content()));
            if (it instanceof LastHttpContent) {
                exchanges.removeFirst();
                isWithinResponse = !exchanges.isEmpty(); // the same bytes may begin the next one
                call.end(CallDecoder.Ending.COMPLETE);
            }
        }
    }

    @Override
    public Collection<CallDecoder> calls() {
        return exchanges.stream().map(Exchange::call).toList();
    }

    @Override
    public boolean awaitsMemberList() {
        return !isWithinResponse && !exchanges.isEmpty() && exchanges.getFirst().listsMembers();
    }

    @Override
    public long retainedBytes() {
        return MAX_HEADER_BYTES;
    }

    private final class ResponseDecoder extends HttpResponseDecoder {
        ResponseDecoder() {
            super(limits());
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage message) {
            return exchanges.getFirst().isHead() || super.isContentAlwaysEmpty(message);
        }
    }
}
