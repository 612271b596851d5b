package turtlelab.node.lab;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import turtlelab.node.storage.files.StateFile;
import turtlelab.node.storage.files.StateFolder;

/** The state's folder behind a {@link Passage}. */
record SpoiltState(StateFolder real, Passage disk) implements StateFolder {

    @Override
    public String describe(String name) {
        return real.describe(name);
    }

    @Override
    public StateFile open(String name) throws IOException {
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

    private record Opened(StateFile real, Passage disk) implements StateFile {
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
        public void truncate(long size) throws IOException {
            real.truncate(size);
        }

        @Override
        public void sync() throws IOException {
            if (disk.admitSync()) {
                real.sync();
            }
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
