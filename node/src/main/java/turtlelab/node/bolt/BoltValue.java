package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import turtlelab.node.base.Bytes;

/** An entry's value, encoded lazily: computing a file's layout needs only its length. */
public interface BoltValue {
    int length();

    /** Writes {@link #length} bytes to the page. */
    void putInto(ByteBuffer page) throws IOException;

    default Bytes encoded() throws IOException {
        var bytes = ByteBuffer.allocate(length());
        putInto(bytes);
        return Bytes.wrap(bytes.array());
    }

    /** A value that is already encoded. */
    record Encoded(Bytes bytes) implements BoltValue {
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
