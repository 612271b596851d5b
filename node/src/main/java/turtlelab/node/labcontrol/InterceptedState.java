package turtlelab.node.labcontrol;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import turtlelab.node.labcontrol.UnsyncedWriteLog.Operation;
import turtlelab.node.storage.files.StateFile;
import turtlelab.node.storage.files.StateFolder;

/** A state directory whose I/O goes through an {@link IoInterceptor}. */
record InterceptedState(StateFolder real, IoInterceptor disk) implements StateFolder {

    @Override
    public String describe(String name) {
        return real.describe(name);
    }

    @Override
    public StateFile open(String name) throws IOException {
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

    private record OpenFile(StateFile real, IoInterceptor disk) implements StateFile {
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
            long size = real.size();
            var old = ByteBuffer.allocate(Math.clamp(size - position, 0, length));
            real.read(position, old);
            return () -> {
                real.write(position, old.flip());
                if (position + length > size) {
                    real.truncate(size);
                }
            };
        }

        @Override
        public void truncate(long size) throws IOException {
            disk.changeMetadata(() -> real.truncate(size));
        }

        @Override
        public void sync() throws IOException {
            disk.sync(real, real::sync);
        }

        @Override
        public void close() throws IOException {
            disk.changeMetadata(real::close);
        }
    }
}
