package turtlelab.node.labcontrol;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import turtlelab.node.consensus.wal.LogDirectory;
import turtlelab.node.consensus.wal.LogFile;
import turtlelab.node.labcontrol.UnsyncedWriteLog.Operation;

/** A WAL directory whose I/O goes through an {@link IoInterceptor}. */
record InterceptedLog(LogDirectory real, IoInterceptor disk) implements LogDirectory {

    @Override
    public String name() {
        return real.name();
    }

    @Override
    public LogFile create(String name, long size) throws IOException {
        disk.checkSpace();
        return new OpenFile(real.create(name, size), disk);
    }

    @Override
    public LogFile open(String name) throws IOException {
        return new OpenFile(real.open(name), disk);
    }

    @Override
    public List<String> list() throws IOException {
        return real.list();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.changeMetadata(() -> real.rename(from, to));
    }

    @Override
    public void delete(String name) throws IOException {
        disk.changeMetadata(() -> real.delete(name));
    }

    @Override
    public void sync() throws IOException {
        disk.sync(real, real::sync);
    }

    @Override
    public void prepare(long size) {
        real.prepare(size);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }

    private record OpenFile(LogFile real, IoInterceptor disk) implements LogFile {
        @Override
        public long size() throws IOException {
            return real.size();
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            disk.read(() -> real.read(position, into));
        }

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
            int length = bytes.remaining();
            disk.write(real, length, () -> undo(position, length), () -> real.write(position, bytes));
        }

        private Operation undo(long position, int length) throws IOException {
            var old = ByteBuffer.allocate(length);
            real.read(position, old);
            return () -> real.write(position, old.flip());
        }

        @Override
        public void force() throws IOException {
            disk.sync(real, real::force);
        }

        @Override
        public void close() throws IOException {
            disk.changeMetadata(real::close);
        }
    }
}
