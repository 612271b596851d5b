package turtlelab.node.grpc.stream;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;

/**
 * The large, last field of a response, whose elements stay in the store and are read in pieces. Equal instances have
 * the same content.
 */
public interface StoredField {
    /** The position after the last piece. */
    long END = -1;

    /**
     * Consecutive elements of the field.
     *
     * @param elements none if a compaction has removed them
     * @param next the position of the next piece, or {@link #END}
     */
    record Piece(List<? extends Message> elements, long next) {}

    FieldDescriptor descriptor();

    /** Reads the piece at a position; may block. */
    Piece read(long position);
}
