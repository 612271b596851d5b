package turtlelab.node.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** A view of a folder that ignores every change, so that a recovery can be tried out. */
public record ReadOnlyFolder(StateFolder real) implements StateFolder {

    @Override
    public String describe(String name) {
        return real.describe(name);
    }

    @Override
    public List<String> list() throws IOException {
        return real.list();
    }

    /** Opens a file that exists. */
    @Override
    public StateFile open(String name) throws IOException {
        if (!list().contains(name)) {
            throw new NoSuchFileException(describe(name));
        }
        return new OpenFile(real.open(name));
    }

    @Override
    public void rename(String from, String to) {}

    @Override
    public void delete(String name) {}

    @Override
    public void sync() {}

    private static final class OpenFile implements StateFile {
        private final StateFile real;
        private long maxSize = Long.MAX_VALUE;

        OpenFile(StateFile real) {
            this.real = real;
        }

        @Override
        public long size() throws IOException {
            return Math.min(real.size(), maxSize);
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            real.read(position, into);
        }

        @Override
        public void write(long position, ByteBuffer bytes) {
            bytes.position(bytes.limit());
        }

        @Override
        public void truncate(long size) {
            maxSize = size;
        }

        @Override
        public void sync() {}

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
