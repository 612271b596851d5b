package turtlelab.node.grpc.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/** gRPC's encoding of a response: a flag for compression, the length, and the protobuf message. */
public record ProtobufFormat() implements ResponseFormat {
    /** The encoded size of these elements of a field. */
    public static int sizeOf(FieldDescriptor field, List<? extends Message> elements) {
        int size = 0;
        for (var element : elements) {
            size += CodedOutputStream.computeMessageSize(field.getNumber(), element);
        }
        return size;
    }

    @Override
    public int copies() {
        return 1;
    }

    @Override
    public ByteString encodeBeginning(Message envelope, FieldDescriptor field, int fieldBytes) {
        var prefix = ByteBuffer.allocate(1 + Integer.BYTES).putInt(1, envelope.getSerializedSize() + fieldBytes);
        return ByteString.copyFrom(prefix).concat(envelope.toByteString());
    }

    @Override
    public ByteString encodeElements(FieldDescriptor field, List<? extends Message> elements, boolean areFirst) {
        var bytes = new byte[sizeOf(field, elements)];
        var output = CodedOutputStream.newInstance(bytes);
        try {
            for (var element : elements) {
                output.writeMessage(field.getNumber(), element);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a message grew while it was written", e);
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    @Override
    public ByteString encodeEnd(FieldDescriptor field) {
        return ByteString.EMPTY;
    }
}
