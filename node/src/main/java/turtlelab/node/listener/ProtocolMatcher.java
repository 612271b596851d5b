package turtlelab.node.listener;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A matcher that recognises a protocol by a client's first bytes. Stateless; called after each
 * read.
 */
@FunctionalInterface
public interface ProtocolMatcher {
    /** The connection preface of HTTP/2 (RFC 9113, 3.4), as far as it differs from HTTP/1. */
    ProtocolMatcher HTTP2 = startsWith("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

    /**
     * Matches the bytes received so far.
     *
     * @param seen the bytes from position to limit; never empty, and its position must not change
     */
    ProtocolMatch match(ByteBuffer seen);

    /**
     * Matches HTTP/1 requests with one of these prefixes, such as {@code GET /v2/}, once all
     * headers have arrived.
     */
    static ProtocolMatcher http(List<String> prefixes) {
        var starts = prefixes.stream()
                .map(prefix -> startsWith(prefix.getBytes(StandardCharsets.US_ASCII)))
                .toList();
        var http1 = new Http1Matcher(SnifferLimits.STANDARD.bytes());
        return seen -> {
            var result = ProtocolMatch.NO;
            for (var start : starts) {
                switch (start.match(seen)) {
                    case YES -> {
                        return http1.match(seen);
                    }
                    case NEED_MORE -> result = ProtocolMatch.NEED_MORE;
                    case NO -> {}
                }
            }
            return result;
        };
    }

    /** A protocol that opens with fixed bytes. */
    static ProtocolMatcher startsWith(byte[] magic) {
        var expected = ByteBuffer.wrap(magic.clone()).asReadOnlyBuffer();
        return seen -> {
            int length = Math.min(expected.remaining(), seen.remaining());
            if (seen.slice(seen.position(), length).mismatch(expected.slice(0, length)) >= 0) {
                return ProtocolMatch.NO;
            }
            return length == expected.remaining() ? ProtocolMatch.YES : ProtocolMatch.NEED_MORE;
        };
    }
}
