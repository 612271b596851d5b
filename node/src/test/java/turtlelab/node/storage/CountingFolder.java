package turtlelab.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.node.storage.files.StateFile;
import turtlelab.node.storage.files.StateFolder;

/** A folder that counts the reads of its files and notes their largest write. It never syncs. */
public record CountingFolder(StateFolder real, AtomicLong reads, AtomicLong largestWrite) implements StateFolder {
    @Override
    public String describe(String name) {
        return real.describe(name);
    }

    @Override
    public List<String> list() throws IOException {
        return real.list();
    }

    @Override
    public StateFile open(String name) throws IOException {
        return new CountingFile(real.open(name), reads, largestWrite);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        real.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        real.delete(name);
    }

    @Override
    public void sync() {}

    private record CountingFile(StateFile real, AtomicLong reads, AtomicLong largestWrite) implements StateFile {
        @Override
        public long size() throws IOException {
            return real.size();
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            reads.incrementAndGet();
            real.read(position, into);
        }

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
            largestWrite.accumulateAndGet(bytes.remaining(), Math::max);
            real.write(position, bytes);
        }

        @Override
        public void truncate(long size) throws IOException {
            real.truncate(size);
        }

        @Override
        public void sync() {}

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
