package turtlelab.node.consensus.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;

/**
 * A reader for the output of {@link WireWriter}. Every read checks the remaining bytes first, so a
 * false length never causes an allocation.
 */
final class WireReader {
    private final ByteBuffer in;

    WireReader(ByteBuffer in) {
        this.in = in.slice();
    }

    int byteValue() throws MalformedMessageException {
        need(Byte.BYTES);
        return in.get();
    }

    boolean flag() throws MalformedMessageException {
        return switch (byteValue()) {
            case 0 -> false;
            case 1 -> true;
            default -> throw new MalformedMessageException("not a flag");
        };
    }

    int intValue() throws MalformedMessageException {
        need(Integer.BYTES);
        return in.getInt();
    }

    long longValue() throws MalformedMessageException {
        need(Long.BYTES);
        return in.getLong();
    }

    /** An index or a term: never negative. */
    long count() throws MalformedMessageException {
        var value = longValue();
        if (value < 0) {
            throw new MalformedMessageException("negative number");
        }
        return value;
    }

    MemberId member() throws MalformedMessageException {
        return new MemberId(longValue());
    }

    Bytes bytes() throws MalformedMessageException {
        var length = intValue();
        need(length);
        var raw = new byte[length];
        in.get(raw);
        return Bytes.wrap(raw);
    }

    List<String> texts() throws MalformedMessageException {
        var size = listSize(Integer.BYTES);
        var texts = new ArrayList<String>(size);
        for (int i = 0; i < size; i++) {
            texts.add(bytes().utf8());
        }
        return List.copyOf(texts);
    }

    /** The size of a list whose items take at least {@code itemSize} bytes each. */
    int listSize(int itemSize) throws MalformedMessageException {
        var size = intValue();
        if (size < 0 || size > in.remaining() / itemSize) {
            throw new MalformedMessageException("a list of " + size + " does not fit");
        }
        return size;
    }

    <E extends Enum<E>> E oneOf(E[] values) throws MalformedMessageException {
        var ordinal = byteValue();
        if (ordinal < 0 || ordinal >= values.length) {
            throw new MalformedMessageException("unknown value " + ordinal);
        }
        return values[ordinal];
    }

    void end() throws MalformedMessageException {
        if (in.hasRemaining()) {
            throw new MalformedMessageException(in.remaining() + " bytes too many");
        }
    }

    private void need(int size) throws MalformedMessageException {
        if (size < 0 || size > in.remaining()) {
            throw new MalformedMessageException(size + " bytes wanted, " + in.remaining() + " left");
        }
    }
}
