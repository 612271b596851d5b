package turtlelab.node.grpc.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;

/**
 * A counter of the fields in an encoded message. Two bytes on the wire can become an object of a
 * hundred, so a large request is counted before it is parsed.
 */
final class FieldCounter {
    private static final int FIELD_BYTES = 192;

    private final CodedInputStream input;
    private long left = Math.clamp(HeapTotal.OF_PROCESS.free(), HeapShares.RESERVE, HeapShares.PARSING) / FIELD_BYTES;

    private FieldCounter(CodedInputStream input) {
        this.input = input;
    }

    /** Whether the message fits into the budget for parsing. Reads the stream. */
    static boolean fitsInMemory(InputStream message, Descriptor type) throws IOException {
        return new FieldCounter(CodedInputStream.newInstance(message)).count(type, 0);
    }

    /** Deeper messages are skipped: the parser refuses them. */
    private boolean count(Descriptor type, int depth) throws IOException {
        for (int tag = input.readTag(); tag != 0 && --left >= 0; tag = input.readTag()) {
            var field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            boolean isDelimited = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (field != null
                    && isDelimited
                    && field.getType() == FieldDescriptor.Type.MESSAGE
                    && depth <= IncomingMessage.MAX_DEPTH) {
                int outer = input.pushLimit(input.readRawVarint32());
                if (!count(field.getMessageType(), depth + 1)) {
                    return false;
                }
                input.popLimit(outer);
            } else if (!input.skipField(tag)) {
                throw new InvalidProtocolBufferException("the end of a group that did not begin");
            }
        }
        return left >= 0;
    }
}
