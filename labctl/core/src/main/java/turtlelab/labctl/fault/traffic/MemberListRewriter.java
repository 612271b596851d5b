package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A filter that replaces the members' URLs in an HTTP/1 response, so that a client which discovers its endpoints stays
 * on its relay. A response that it cannot follow passes unchanged. Not thread-safe.
 *
 * <p>gRPC has no such filter: a frame of another length would put the two ends' flow control out of step.
 */
final class MemberListRewriter {
    private static final int MAX_BYTES = 64 << 10;

    private Optional<HeldResponse> held = Optional.empty();

    /** Makes the next bytes the beginning of a member list, unless one is being read. */
    void begin() {
        held = held.or(() -> Optional.of(new HeldResponse()));
    }

    /** Returns the bytes to deliver in place of these. There are none until a member list is complete. */
    byte[] rewrite(byte[] bytes, Map<String, String> urls) {
        if (held.isEmpty()) {
            return bytes;
        }
        var response = held.get();
        int read = 0;
        while (read < bytes.length && response.isIncomplete()) {
            response.add(bytes[read++]);
        }
        if (response.isIncomplete()) {
            return new byte[0];
        }
        held = Optional.empty();
        var result = new ByteArrayOutputStream();
        result.writeBytes(response.encode(urls));
        result.write(bytes, read, bytes.length - read);
        return result.toByteArray();
    }

    long retainedBytes() {
        return held.isPresent() ? 2L * MAX_BYTES : 0;
    }

    private static final class HeldResponse {
        private final EmbeddedChannel decoder = ProtocolDecoder.embed(new HttpResponseDecoder());
        private final ByteArrayOutputStream original = new ByteArrayOutputStream();
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private Optional<HttpResponse> head = Optional.empty();
        private boolean isComplete;
        private boolean staysUnchanged;

        boolean isIncomplete() {
            return !isComplete && !staysUnchanged;
        }

        void add(byte next) {
            original.write(next);
            staysUnchanged = original.size() > MAX_BYTES;
            decoder.writeInbound(Unpooled.wrappedBuffer(new byte[] {next}));
            for (HttpObject part = decoder.readInbound(); part != null; part = decoder.readInbound()) {
                staysUnchanged |= part.decoderResult().isFailure();
                if (part instanceof HttpResponse it) {
                    head = Optional.of(it);
                    // Without a length, only the end of the connection would release the held bytes.
                    staysUnchanged |= it.status().code() != 200
                            || !(HttpUtil.isContentLengthSet(it) || HttpUtil.isTransferEncodingChunked(it));
                }
                if (part instanceof HttpContent it) {
                    body.writeBytes(ByteBufUtil.getBytes(it.content()));
                    isComplete = it instanceof LastHttpContent;
                }
                ReferenceCountUtil.release(part);
            }
        }

        byte[] encode(Map<String, String> urls) {
            if (staysUnchanged) {
                return original.toByteArray();
            }
            var text = Pattern.compile("http://[\\w.-]+:\\d+")
                    .matcher(body.toString(ISO_8859_1))
                    .replaceAll(it -> Matcher.quoteReplacement(urls.getOrDefault(it.group(), it.group())));
            var response = head.orElseThrow();
            var headers = response.headers()
                    .remove(HttpHeaderNames.TRANSFER_ENCODING)
                    .remove(HttpHeaderNames.TRAILER)
                    .set(HttpHeaderNames.CONTENT_LENGTH, text.length());
            var lines = new StringBuilder(response.protocolVersion() + " " + response.status() + "\r\n");
            headers.forEach(it -> lines.append(it.getKey() + ": " + it.getValue() + "\r\n"));
            return (lines + "\r\n" + text).getBytes(ISO_8859_1);
        }
    }
}
