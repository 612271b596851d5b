package turtlelab.node.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.JsonTrees;

/** The requests in the body of a streaming call: a sequence of JSON objects. */
final class RequestStream<Q extends Message> {
    /** A body may last hours and is not charged to the memory budget, so requests must be small. */
    static final int MAX_REQUEST_BYTES = 64 * 1024;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final MethodDescriptor<Q, ?> method;
    private final BoundedStream body;

    /**
     * Created lazily, since it reads ahead. It parses characters: on bytes it would wait for four.
     */
    private @Nullable JsonParser parser;

    RequestStream(InputStream body, MethodDescriptor<Q, ?> method) {
        this.method = method;
        this.body = new BoundedStream(body);
    }

    /**
     * Waits for the next request; empty at the end of the body.
     *
     * @throws BadJsonException with etcd's error text if the request is malformed
     */
    Optional<Q> next() throws IOException, BadJsonException {
        body.allowed = MAX_REQUEST_BYTES;
        try {
            if (parser == null) {
                parser = JSON.createParser(new InputStreamReader(body, UTF_8));
            }
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            return Optional.of(JsonRequest.read(JSON.<JsonNode>readTree(parser), method));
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
