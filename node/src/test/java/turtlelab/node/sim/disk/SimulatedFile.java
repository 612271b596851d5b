package turtlelab.node.sim.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.wal.LogFile;

/** The content of a file, both in the page cache and on disk. */
final class SimulatedFile {
    private static final int SECTOR = 512;

    private byte[] cached;
    private byte[] durable;
    private final List<Write> unsynced = new ArrayList<>();

    SimulatedFile(int size) {
        cached = new byte[size];
        durable = new byte[size];
    }

    byte[] bytes() {
        return cached;
    }

    void overwrite(byte[] bytes) {
        cached = bytes.clone();
        durable = bytes.clone();
        unsynced.clear();
    }

    LogFile handle(DiskFaultHook faults) {
        return new Handle(faults);
    }

    void losePower(RandomGenerator random) {
        switch (unsynced.isEmpty() ? 0 : random.nextInt(4)) {
            case 0 -> {}
            case 1 -> unsynced.forEach(this::keep);
            case 2 -> keepTorn(random);
            default -> keepSectors(random);
        }
        unsynced.clear();
        cached = durable.clone();
    }

    /** Keeps a prefix of the writes, the last of them torn. */
    private void keepTorn(RandomGenerator random) {
        var torn = random.nextInt(unsynced.size());
        unsynced.subList(0, torn).forEach(this::keep);
        var write = unsynced.get(torn);
        keep(write, 0, random.nextInt(write.bytes().length() + 1));
    }

    /** Any sectors of any writes. */
    private void keepSectors(RandomGenerator random) {
        for (var write : unsynced) {
            for (int at = 0; at < write.bytes().length(); ) {
                var sectorEnd = ((write.position() + at) / SECTOR + 1) * SECTOR;
                var end = Math.min(sectorEnd - write.position(), write.bytes().length());
                if (random.nextBoolean()) {
                    keep(write, at, end);
                }
                at = end;
            }
        }
    }

    private void keep(Write write) {
        keep(write, 0, write.bytes().length());
    }

    private void keep(Write write, int from, int to) {
        System.arraycopy(write.bytes().raw(), from, durable, write.position() + from, to - from);
    }

    private record Write(int position, Bytes bytes) {}

    private final class Handle implements LogFile {
        private final DiskFaultHook faults;

        Handle(DiskFaultHook faults) {
            this.faults = faults;
        }

        @Override
        public long size() {
            return cached.length;
        }

        @Override
        public void write(long position, ByteBuffer buffer) throws IOException {
            faults.before("write");
            var bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            System.arraycopy(bytes, 0, cached, (int) position, bytes.length);
            unsynced.add(new Write((int) position, Bytes.wrap(bytes)));
        }

        @Override
        public void read(long position, ByteBuffer into) {
            var length = Math.min(into.remaining(), cached.length - (int) position);
            into.put(cached, (int) position, length);
        }

        /** A failed sync drops the dirty pages, as on Linux, so the next one succeeds. */
        @Override
        public void force() throws IOException {
            try {
                faults.before("force");
            } catch (IOException e) {
                unsynced.clear();
                throw e;
            }
            unsynced.forEach(SimulatedFile.this::keep);
            unsynced.clear();
        }

        @Override
        public void close() {}
    }
}
