package turtlelab.node.http.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import turtlelab.node.grpc.stream.ResponseFormat;

/** The gateway's encoding of a stream's response as one line, the same as {@link JsonResponse#line} gives. */
record JsonLineFormat() implements ResponseFormat {
    /** The message is held together with its text, which is a third longer, as a string and as bytes. */
    @Override
    public int copies() {
        return 4;
    }

    @Override
    public ByteString encodeBeginning(Message envelope, FieldDescriptor field, int fieldBytes) {
        var closed = JsonResponse.of(envelope);
        var open = closed.substring(0, closed.length() - 1);
        return ByteString.copyFromUtf8(
                "{\"result\":" + open + ",\"" + field.getName() + (field.isRepeated() ? "\":[" : "\":"));
    }

    @Override
    public ByteString encodeElements(FieldDescriptor field, List<? extends Message> elements, boolean areFirst) {
        return ByteString.copyFromUtf8(areFirst ? "" : ",").concat(JsonResponse.encode(elements));
    }

    @Override
    public ByteString encodeEnd(FieldDescriptor field) {
        return ByteString.copyFromUtf8(field.isRepeated() ? "]}}\n" : "}}\n");
    }
}
