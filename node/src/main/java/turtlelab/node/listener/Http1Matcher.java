package turtlelab.node.listener;

import java.nio.ByteBuffer;

/**
 * A matcher for HTTP/1: a method, a space, and so on up to the empty line after the headers.
 * Waiting for all headers keeps them under the sniffer's timeout, so a slow client never reaches
 * the HTTP server. Headers that reach the size limit match; the server reads the rest.
 */
final class Http1Matcher implements ProtocolMatcher {
    private static final int MAX_METHOD_LENGTH = 32;

    private final int limit;

    Http1Matcher(int limit) {
        this.limit = limit;
    }

    @Override
    public ProtocolMatch match(ByteBuffer seen) {
        int length = seen.remaining();
        int start = seen.position();
        int method = 0;
        while (method < length && isTokenByte(seen.get(start + method))) {
            method++;
        }
        if (method == length) {
            return length <= MAX_METHOD_LENGTH ? ProtocolMatch.NEED_MORE : ProtocolMatch.NO;
        }
        if (method == 0 || method > MAX_METHOD_LENGTH || seen.get(start + method) != ' ') {
            return ProtocolMatch.NO;
        }
        return length >= limit || hasEmptyLine(seen) ? ProtocolMatch.YES : ProtocolMatch.NEED_MORE;
    }

    private static boolean isTokenByte(byte b) {
        return (b >= 'A' && b <= 'Z') || (b >= 'a' && b <= 'z') || b == '-' || b == '_';
    }

    private static boolean hasEmptyLine(ByteBuffer seen) {
        boolean lineIsEmpty = false;
        for (int i = seen.position(); i < seen.limit(); i++) {
            byte b = seen.get(i);
            if (b == '\n') {
                if (lineIsEmpty) {
                    return true;
                }
                lineIsEmpty = true;
            } else if (b != '\r') {
                lineIsEmpty = false;
            }
        }
        return false;
    }
}
