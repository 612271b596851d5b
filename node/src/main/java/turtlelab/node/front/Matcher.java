package turtlelab.node.front;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A matcher that recognises a protocol by a client's first bytes. Stateless; called after each read.
 */
@FunctionalInterface
public interface Matcher {
    /** The connection preface of HTTP/2 (RFC 9113, 3.4), as far as it differs from HTTP/1. */
    Matcher HTTP2 =
            startsWith("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

    /**
 * Matches the bytes received so far.
 * @param seen the bytes from position to limit; never empty, and its position must not change
 */
    Verdict look(ByteBuffer seen);

    /**
 * Matches HTTP/1 requests with one of these prefixes, such as {@code GET /v2/}, once all headers have arrived.
 */
    static Matcher http(List<String> openings) {
        var starts =
                openings.stream()
                        .map(opening -> startsWith(opening.getBytes(StandardCharsets.US_ASCII)))
                        .toList();
        var head = new HttpHead(SnifferLimits.STANDARD.bytes());
        return seen -> {
            var verdict = Verdict.NO;
            for (var start : starts) {
                switch (start.look(seen)) {
                    case YES -> {
                        return head.look(seen);
                    }
                    case NEED_MORE -> verdict = Verdict.NEED_MORE;
                    case NO -> {}
                }
            }
            return verdict;
        };
    }

    /** A protocol that opens with fixed bytes. */
    static Matcher startsWith(byte[] magic) {
        var expected = ByteBuffer.wrap(magic.clone()).asReadOnlyBuffer();
        return seen -> {
            int length = Math.min(expected.remaining(), seen.remaining());
            if (seen.slice(seen.position(), length).mismatch(expected.slice(0, length)) >= 0) {
                return Verdict.NO;
            }
            return length == expected.remaining() ? Verdict.YES : Verdict.NEED_MORE;
        };
    }
}
