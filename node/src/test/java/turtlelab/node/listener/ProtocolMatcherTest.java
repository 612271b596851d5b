package turtlelab.node.listener;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolMatcherTest {
    private static final ProtocolMatcher MAGIC = ProtocolMatcher.startsWith(new byte[] {'M', 'A', 'G'});
    private static final ProtocolMatcher HTTP = new Http1Matcher(64);

    @Test
    void aFixedPrefixMatchesOnceItIsComplete() {
        assertThat(match(MAGIC, "M")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(MAGIC, "MA")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(MAGIC, "MAG")).isEqualTo(ProtocolMatch.YES);
        assertThat(match(MAGIC, "MAGIC")).isEqualTo(ProtocolMatch.YES);
        assertThat(match(MAGIC, "MAX")).isEqualTo(ProtocolMatch.NO);
        assertThat(match(MAGIC, "x")).isEqualTo(ProtocolMatch.NO);
    }

    @Test
    void aPrefaceIsHttp2AndAPriRequestIsNot() {
        assertThat(match(ProtocolMatcher.HTTP2, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"))
                .isEqualTo(ProtocolMatch.YES);
        assertThat(match(ProtocolMatcher.HTTP2, "PRI * HTTP/2.0\r\n")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(ProtocolMatcher.HTTP2, "PRINT /a HTTP/1.1")).isEqualTo(ProtocolMatch.NO);
    }

    @Test
    void httpMatchesOnceTheHeadersAreComplete() {
        assertThat(match(HTTP, "G")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(HTTP, "GET / HTTP/1.1\r\nHost: a\r\n")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(HTTP, "GET / HTTP/1.1\r\nHost: a\r\n\r")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(HTTP, "GET / HTTP/1.1\r\nHost: a\r\n\r\n")).isEqualTo(ProtocolMatch.YES);
        assertThat(match(HTTP, "GET / HTTP/1.1\n\nbody")).isEqualTo(ProtocolMatch.YES);
    }

    @Test
    void aPathPrefixMatchesOnceTheHeadersAreComplete() {
        var keys = ProtocolMatcher.http(List.of("GET /keys", "PUT /keys"));
        assertThat(match(keys, "PUT /k")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(keys, "PUT /keys/a HTTP/1.1\r\n")).isEqualTo(ProtocolMatch.NEED_MORE);
        assertThat(match(keys, "PUT /keys/a HTTP/1.1\r\n\r\n")).isEqualTo(ProtocolMatch.YES);
        assertThat(match(keys, "PUT /other HTTP/1.1\r\n\r\n")).isEqualTo(ProtocolMatch.NO);
        assertThat(match(keys, "POST /keys")).isEqualTo(ProtocolMatch.NO);
    }

    @Test
    void headersAboveTheLimitAreLeftToTheServer() {
        assertThat(match(HTTP, "GET /" + "a".repeat(60))).isEqualTo(ProtocolMatch.YES);
    }

    @Test
    void whatDoesNotBeginWithAMethodIsNotHttp() {
        assertThat(match(HTTP, "\u0016\u0003\u0001")).isEqualTo(ProtocolMatch.NO);
        assertThat(match(HTTP, " GET /")).isEqualTo(ProtocolMatch.NO);
        assertThat(match(HTTP, "GET\r\n")).isEqualTo(ProtocolMatch.NO);
        assertThat(match(HTTP, "A".repeat(33))).isEqualTo(ProtocolMatch.NO);
        assertThat(match(HTTP, "A".repeat(33) + " /")).isEqualTo(ProtocolMatch.NO);
    }

    private static ProtocolMatch match(ProtocolMatcher matcher, String bytes) {
        return matcher.match(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1)));
    }
}
