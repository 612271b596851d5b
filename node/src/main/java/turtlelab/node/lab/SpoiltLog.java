package turtlelab.node.lab;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import turtlelab.node.consensus.log.LogDirectory;
import turtlelab.node.consensus.log.LogFile;

/** The log's directory behind a {@link Passage}. */
record SpoiltLog(LogDirectory real, Passage disk) implements LogDirectory {

    @Override
    public String name() {
        return real.name();
    }

    @Override
    public LogFile create(String name, long size) throws IOException {
        disk.beforeWrite();
        return new Opened(real.create(name, size), disk);
    }

    @Override
    public LogFile open(String name) throws IOException {
        return new Opened(real.open(name), disk);
    }

    @Override
    public List<String> list() throws IOException {
        return real.list();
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
    public void sync() throws IOException {
        if (disk.admitSync()) {
            real.sync();
        }
    }

    @Override
    public void prepare(long size) {
        real.prepare(size);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }

    private record Opened(LogFile real, Passage disk) implements LogFile {
        @Override
        public long size() throws IOException {
            return real.size();
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            real.read(position, into);
        }

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
            disk.beforeWrite();
            real.write(position, bytes);
        }

        @Override
        public void force() throws IOException {
            if (disk.admitSync()) {
                real.force();
            }
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
