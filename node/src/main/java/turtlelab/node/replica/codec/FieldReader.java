package turtlelab.node.replica.codec;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * A reader for the output of {@link FieldWriter}. For any input, every method returns a value or
 * throws {@link MalformedCommandException}, and allocates only for bytes that are present.
 */
final class FieldReader {
    private final ByteBuffer in;

    FieldReader(Bytes bytes) {
        in = bytes.asByteBuffer();
    }

    int tag() throws MalformedCommandException {
        need(1);
        return in.get() & 0xff;
    }

    boolean flag() throws MalformedCommandException {
        return choice(2) == 1;
    }

    /** Reads a tag from 0 (inclusive) to the bound (exclusive). */
    int choice(int bound) throws MalformedCommandException {
        var tag = tag();
        if (tag >= bound) {
            throw new MalformedCommandException("choice " + tag + " of " + bound);
        }
        return tag;
    }

    long number() throws MalformedCommandException {
        var number = 0L;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            var next = tag();
            number |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return number;
            }
        }
        throw new MalformedCommandException("unterminated varint");
    }

    long fixed() throws MalformedCommandException {
        need(Long.BYTES);
        return in.getLong();
    }

    Bytes bytes() throws MalformedCommandException {
        var raw = new byte[length()];
        in.get(raw);
        return Bytes.wrap(raw);
    }

    String text() throws MalformedCommandException {
        var length = length();
        var raw = in.slice(in.position(), length);
        in.position(in.position() + length);
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(raw);
            return text.toString();
        } catch (CharacterCodingException _) {
            throw new MalformedCommandException("invalid UTF-8");
        }
    }

    @Nullable
    String optionalText() throws MalformedCommandException {
        return flag() ? text() : null;
    }

    List<String> texts() throws MalformedCommandException {
        return list(FieldReader::text);
    }

    /** Reads a count and that many elements; each takes at least one byte. */
    <T> List<T> list(Element<T> element) throws MalformedCommandException {
        var count = length();
        var list = new ArrayList<T>(Math.min(count, 1024));
        for (int i = 0; i < count; i++) {
            list.add(element.read(this));
        }
        return list;
    }

    boolean hasMore() {
        return in.hasRemaining();
    }

    void end() throws MalformedCommandException {
        if (in.hasRemaining()) {
            throw new MalformedCommandException(in.remaining() + " trailing bytes");
        }
    }

    /** Reads one element of a list. */
    interface Element<T> {
        T read(FieldReader in) throws MalformedCommandException;
    }

    private int length() throws MalformedCommandException {
        var length = number();
        if (length < 0 || length > in.remaining()) {
            throw new MalformedCommandException("a length of " + length + " with " + in.remaining() + " left");
        }
        return (int) length;
    }

    private void need(int count) throws MalformedCommandException {
        if (in.remaining() < count) {
            throw new MalformedCommandException("unexpected end of data");
        }
    }
}
