package turtlelab.node.snapshot.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltValue;
import turtlelab.node.bolt.CorruptBoltException;

/**
 * A minimal protobuf message for etcd's bucket entries: numbered fields, each a number or bytes.
 */
final class ProtoRecord implements BoltValue {
    /** Far more than a role has permissions; each field takes memory, however short it is. */
    private static final int MAX_FIELDS = 1 << 20;

    private final List<Field> fields = new ArrayList<>();

    private record Field(int id, long number, Bytes bytes, boolean isNumber) {
        int size() {
            return isNumber
                    ? CodedOutputStream.computeInt64Size(id, number)
                    : CodedOutputStream.computeByteArraySize(id, bytes.raw());
        }
    }

    /**
     * Parses a message.
     *
     * @param what its description in errors
     */
    static ProtoRecord read(Bytes encoded, String what) throws IOException {
        var protoRecord = new ProtoRecord();
        var in = CodedInputStream.newInstance(encoded.raw());
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                protoRecord.readField(tag, in);
            }
        } catch (InvalidProtocolBufferException _) {
            throw new CorruptBoltException(what + " cannot be read");
        }
        return protoRecord;
    }

    private void readField(int tag, CodedInputStream in) throws IOException {
        var id = WireFormat.getTagFieldNumber(tag);
        var type = WireFormat.getTagWireType(tag);
        if (fields.size() == MAX_FIELDS) {
            throw new InvalidProtocolBufferException("too many fields");
        } else if (type == WireFormat.WIRETYPE_VARINT) {
            with(id, in.readInt64());
        } else if (type == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            withEach(id, List.of(Bytes.wrap(in.readByteArray())));
        } else {
            throw new InvalidProtocolBufferException("a wire type that etcd does not write");
        }
    }

    /** Zero is omitted. */
    ProtoRecord with(int id, long number) {
        if (number != 0) {
            fields.add(new Field(id, number, Bytes.EMPTY, true));
        }
        return this;
    }

    /** An empty value is omitted. */
    ProtoRecord with(int id, Bytes bytes) {
        return bytes.isEmpty() ? this : withEach(id, List.of(bytes));
    }

    ProtoRecord withEach(int id, List<Bytes> all) {
        all.forEach(bytes -> fields.add(new Field(id, 0, bytes, false)));
        return this;
    }

    long number(int id) {
        return last(id).number();
    }

    Bytes bytes(int id) {
        return last(id).bytes();
    }

    List<Bytes> each(int id) {
        return fields.stream().filter(it -> it.id() == id).map(Field::bytes).toList();
    }

    @Override
    public int length() {
        var size = 0;
        for (var field : fields) {
            size += field.size();
        }
        return size;
    }

    @Override
    public void putInto(ByteBuffer page) throws IOException {
        var out = CodedOutputStream.newInstance(page);
        for (var field : fields) {
            if (field.isNumber()) {
                out.writeInt64(field.id(), field.number());
            } else {
                out.writeByteArray(field.id(), field.bytes().raw());
            }
        }
        out.flush();
    }

    private Field last(int id) {
        for (var field : fields.reversed()) {
            if (field.id() == id) {
                return field;
            }
        }
        return new Field(id, 0, Bytes.EMPTY, true);
    }
}
