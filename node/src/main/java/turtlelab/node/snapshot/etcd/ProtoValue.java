package turtlelab.node.snapshot.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltValue;
import turtlelab.node.bolt.CorruptBoltException;

/** A bucket entry that is a protobuf message. */
record ProtoValue(Message message) implements BoltValue {
    /** Far more than a role has permissions; each field takes memory, however short it is. */
    private static final int MAX_FIELDS = 1 << 20;

    /** Parses an entry; {@code what} names it in the error. */
    static <M> M parse(Parser<M> parser, Bytes encoded, String what) throws IOException {
        try {
            var in = CodedInputStream.newInstance(encoded.raw());
            for (int fields = 0; !in.isAtEnd(); fields++) {
                if (fields == MAX_FIELDS || !in.skipField(in.readTag())) {
                    throw new InvalidProtocolBufferException("too many fields");
                }
            }
            return parser.parseFrom(encoded.raw());
        } catch (InvalidProtocolBufferException _) {
            throw new CorruptBoltException(what + " cannot be read");
        }
    }

    static Bytes encode(Message.Builder message) {
        return Bytes.wrap(message.build().toByteArray());
    }

    static Bytes bytes(ByteString field) {
        return Bytes.wrap(field.toByteArray());
    }

    static ByteString field(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.raw());
    }

    @Override
    public int length() {
        return message.getSerializedSize();
    }

    @Override
    public void putInto(ByteBuffer page) throws IOException {
        var out = CodedOutputStream.newInstance(page);
        message.writeTo(out);
        out.flush();
    }
}
