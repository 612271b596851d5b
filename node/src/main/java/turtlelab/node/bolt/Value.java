package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import turtlelab.node.base.Bytes;

/** The value of an entry, made only where it is needed: laying out a file takes just its length. */
public interface Value {
    int length();

    /** Puts {@link #length} bytes there. */
    void putInto(ByteBuffer page) throws IOException;

    default Bytes encoded() throws IOException {
        var bytes = ByteBuffer.allocate(length());
        putInto(bytes);
        return Bytes.wrap(bytes.array());
    }

    /** One that is made already. */
    record Made(Bytes bytes) implements Value {
        @Override
        public int length() {
            return bytes.length();
        }

        @Override
        public void putInto(ByteBuffer page) {
            page.put(bytes.raw());
        }
    }
}
