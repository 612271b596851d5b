package turtlelab.node.grpc.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;

/** A transport's encoding of a response in parts: its beginning, the elements of its last field, its end. */
public interface ResponseFormat {
    /** How many times its size an unsent response takes in memory. */
    int copies();

    /**
     * Encodes all that precedes the elements.
     *
     * @param envelope the response without the field
     * @param fieldBytes the size of the whole field in protobuf's encoding
     */
    ByteString encodeBeginning(Message envelope, FieldDescriptor field, int fieldBytes);

    ByteString encodeElements(FieldDescriptor field, List<? extends Message> elements, boolean areFirst);

    ByteString encodeEnd(FieldDescriptor field);
}
