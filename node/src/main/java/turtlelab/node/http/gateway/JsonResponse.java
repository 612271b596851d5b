package turtlelab.node.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Status;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.util.List;
import org.eclipse.jetty.http.HttpStatus;
import turtlelab.api.KeyValue;
import turtlelab.api.RangeResponse;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.RangeParts;
import turtlelab.node.http.gateway.websocket.JsonResponseWriter;

/** A serializer of gateway responses in etcd's format. */
final class JsonResponse {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private static final int WRITER_CHARS = 512;
    private static final int FRAGMENT_BYTES = 32 << 10;

    private JsonResponse() {}

    /** The response of a unary call. */
    static String of(Message message) {
        try {
            return PRINTER.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot serialize a message of unknown type", e);
        }
    }

    /** Encodes messages, separated by commas. Unlike a string, the result is not copied as it grows. */
    static ByteString encode(List<? extends Message> messages) {
        var output = ByteString.newOutput();
        try (var writer = new BufferedWriter(new OutputStreamWriter(output, UTF_8), WRITER_CHARS)) {
            var separator = "";
            for (var message : messages) {
                PRINTER.appendTo(message, writer.append(separator));
                separator = ",";
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot serialize a message", e);
        }
        return output.toByteString();
    }

    /** Writes the response of a large range, one key at a time. */
    static void write(RangeResponse summary, RangeParts parts, OutputStream out) throws IOException {
        var around = splitAroundKeys(summary);
        out.write(around[0].getBytes(UTF_8));
        var separator = "";
        var slice = new TimeSlice();
        for (var part : parts) {
            for (var kv : part.getKvsList()) {
                out.write(separator.getBytes(UTF_8));
                encode(List.of(kv)).writeTo(out);
                slice.pauseIfExpired();
                separator = ",";
            }
        }
        out.write(around[1].getBytes(UTF_8));
    }

    /** Writes the response of a large range as the fragments of one message. */
    static void write(RangeResponse summary, RangeParts parts, JsonResponseWriter out)
            throws IOException, InterruptedException {
        var around = splitAroundKeys(summary);
        out.writePart(around[0], false);
        var separator = "";
        var slice = new TimeSlice();
        for (var part : parts) {
            var text = ByteString.copyFromUtf8(separator).concat(encode(part.getKvsList()));
            for (int from = 0; from < text.size(); from += FRAGMENT_BYTES) {
                out.writePart(
                        text.substring(from, Math.min(text.size(), from + FRAGMENT_BYTES))
                                .toStringUtf8(),
                        false);
            }
            slice.pauseIfExpired();
            separator = ",";
        }
        out.writePart(around[1], true);
    }

    private static String[] splitAroundKeys(RangeResponse summary) {
        return of(summary.toBuilder().addKvs(KeyValue.getDefaultInstance()).build())
                .split("\\{}", 2);
    }

    /** One response of a stream. */
    static String line(Message message) {
        return "{\"result\":" + of(message) + "}\n";
    }

    /** The error response of a unary call. */
    static String error(Status.Code code, String text) {
        var body = JSON.createObjectNode();
        body.put("error", text).put("message", text).put("code", code.value());
        return body.toString();
    }

    /** The end of a stream that failed. */
    static String lastLine(EtcdError error) {
        var status = httpStatus(error.code());
        var body = JSON.createObjectNode();
        body.putObject("error")
                .put("grpc_code", error.code().value())
                .put("http_code", status)
                .put("message", error.text())
                .put("http_status", HttpStatus.getMessage(status));
        return body.toString();
    }

    /** The gateway's HTTP status for a gRPC status. */
    static int httpStatus(Status.Code code) {
        return switch (code) {
            case OK -> 200;
            case INVALID_ARGUMENT, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case CANCELLED -> 408;
            case ALREADY_EXISTS, ABORTED -> 409;
            case FAILED_PRECONDITION -> 412;
            case RESOURCE_EXHAUSTED -> 429;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
        };
    }
}
