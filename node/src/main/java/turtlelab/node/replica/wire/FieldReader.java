package turtlelab.node.replica.wire;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * A reader for the output of {@link FieldWriter}. For any input, every method returns a value or throws {@link MalformedCommand}, and allocates only for bytes that are present.
 */
final class FieldReader {
    private final ByteBuffer in;

    FieldReader(Bytes bytes) {
        in = bytes.asByteBuffer();
    }

    int tag() throws MalformedCommand {
        need(1);
        return in.get() & 0xff;
    }

    boolean flag() throws MalformedCommand {
        return choice(2) == 1;
    }

    /**
 * Reads a tag from 0 (inclusive) to the bound (exclusive).
 */
    int choice(int bound) throws MalformedCommand {
        var tag = tag();
        if (tag >= bound) {
            throw new MalformedCommand("choice " + tag + " of " + bound);
        }
        return tag;
    }

    long number() throws MalformedCommand {
        var number = 0L;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            var next = tag();
            number |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return number;
            }
        }
        throw new MalformedCommand("unterminated varint");
    }

    long fixed() throws MalformedCommand {
        need(Long.BYTES);
        return in.getLong();
    }

    Bytes bytes() throws MalformedCommand {
        var raw = new byte[length()];
        in.get(raw);
        return Bytes.wrap(raw);
    }

    String text() throws MalformedCommand {
        var length = length();
        var raw = in.slice(in.position(), length);
        in.position(in.position() + length);
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(raw);
            return text.toString();
        } catch (CharacterCodingException _) {
            throw new MalformedCommand("invalid UTF-8");
        }
    }

    @Nullable String optionalText() throws MalformedCommand {
        return flag() ? text() : null;
    }

    List<String> texts() throws MalformedCommand {
        return list(FieldReader::text);
    }

    /**
 * Reads a count and that many elements; each takes at least one byte.
 */
    <T> List<T> list(Element<T> element) throws MalformedCommand {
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

    void end() throws MalformedCommand {
        if (in.hasRemaining()) {
            throw new MalformedCommand(in.remaining() + " trailing bytes");
        }
    }

    /** Reads one element of a list. */
    interface Element<T> {
        T read(FieldReader in) throws MalformedCommand;
    }

    private int length() throws MalformedCommand {
        var length = number();
        if (length < 0 || length > in.remaining()) {
            throw new MalformedCommand(
                    "a length of " + length + " with " + in.remaining() + " left");
        }
        return (int) length;
    }

    private void need(int count) throws MalformedCommand {
        if (in.remaining() < count) {
            throw new MalformedCommand("unexpected end of data");
        }
    }
}
