package turtlelab.node.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.io.FilterInputStream;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.util.Optional;
import turtlelab.node.base.JsonTrees;

/** The requests in the body of a streaming call: a sequence of JSON objects. */
final class RequestStream<Q extends Message> {
    /** A body may last hours and is not charged to the memory budget, so requests must be small. */
    static final int MAX_REQUEST_BYTES = 64 * 1024;

    /** Jackson's default pool would keep the buffers of the largest request until the stream's thread ends. */
    private static final JsonMapper JSON = new JsonMapper(JsonFactory.builder()
            .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
            .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
            .build());

    private final MethodDescriptor<Q, ?> method;
    private final BoundedStream body;

    /** The parsers read characters: on bytes they would wait for four, to detect the encoding. */
    private final Reader text;

    /** What the last parser has read beyond its request. */
    private String unparsed = "";

    RequestStream(InputStream body, MethodDescriptor<Q, ?> method) {
        this.method = method;
        this.body = new BoundedStream(body);
        this.text = new InputStreamReader(this.body, UTF_8);
    }

    /**
     * Waits for the next request; empty at the end of the body.
     *
     * @throws BadJsonException with etcd's error text if the request is malformed
     */
    Optional<Q> next() throws IOException, BadJsonException {
        body.allowed = MAX_REQUEST_BYTES;
        try (var parser = JSON.createParser(new RemainingText())) {
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            var request = JsonRequest.read(JSON.<JsonNode>readTree(parser), method);
            var rest = new StringWriter();
            parser.releaseBuffered(rest);
            unparsed = rest + unparsed;
            return Optional.of(request);
        } catch (JsonEOFException _) {
            throw new BadJsonException("unexpected EOF");
        } catch (JsonProcessingException e) {
            throw new BadJsonException(JsonTrees.describe(e));
        } catch (TooLongException _) {
            throw new BadJsonException("a request of a stream is larger than " + MAX_REQUEST_BYTES);
        }
    }

    /** Waits for the one request of a unary call, which is the whole body. */
    Q only() throws IOException, BadJsonException {
        body.allowed = MAX_REQUEST_BYTES;
        try {
            return JsonRequest.read(body.readAllBytes(), method);
        } catch (TooLongException _) {
            throw new BadJsonException("a request is larger than " + MAX_REQUEST_BYTES);
        }
    }

    /** The input of the next parser. Each request has its own, so that an idle stream keeps no large buffers. */
    private final class RemainingText extends FilterReader {
        RemainingText() {
            super(text);
        }

        @Override
        public int read(char[] into, int offset, int length) throws IOException {
            if (unparsed.isEmpty()) {
                return super.read(into, offset, length);
            }
            int count = Math.min(length, unparsed.length());
            unparsed.getChars(0, count, into, offset);
            unparsed = unparsed.substring(count);
            return count;
        }
    }

    private static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private static final class BoundedStream extends FilterInputStream {
        private int allowed = MAX_REQUEST_BYTES;

        BoundedStream(InputStream body) {
            super(body);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (allowed == 0) {
                throw new TooLongException();
            }
            var count = super.read(into, offset, Math.min(length, allowed));
            allowed -= Math.max(count, 0);
            return count;
        }
    }
}
