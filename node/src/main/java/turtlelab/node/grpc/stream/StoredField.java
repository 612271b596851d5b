package turtlelab.node.grpc.stream;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;

/** The large, last field of a response, whose elements are pinned in the store and read in numbered pieces. */
public interface StoredField {
    FieldDescriptor descriptor();

    /** Reads a piece, which is the same each time. A sender asks for its last piece or the next one. May block. */
    List<? extends Message> read(int piece);

    /** Whether the field holds disk space or memory that others need, so that its client has to keep reading. */
    boolean holdsResources();
}
