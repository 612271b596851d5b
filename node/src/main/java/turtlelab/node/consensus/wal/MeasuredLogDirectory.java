package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A WAL directory that records its writes and syncs. It is the outermost layer, so that the metrics
 * include injected disk faults.
 */
public record MeasuredLogDirectory(LogDirectory real, WalMetrics metrics) implements LogDirectory {

    @Override
    public String name() {
        return real.name();
    }

    @Override
    public List<String> list() throws IOException {
        return real.list();
    }

    @Override
    public LogFile create(String name, long size) throws IOException {
        return new OpenFile(real.create(name, size), metrics);
    }

    @Override
    public LogFile open(String name) throws IOException {
        return new OpenFile(real.open(name), metrics);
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
        real.sync();
    }

    @Override
    public void prepare(long size) {
        real.prepare(size);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }

    private record OpenFile(LogFile real, WalMetrics metrics) implements LogFile {
        @Override
        public long size() throws IOException {
            return real.size();
        }

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
            metrics.writtenBytes().add(bytes.remaining());
            real.write(position, bytes);
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            real.read(position, into);
        }

        @Override
        public void force() throws IOException {
            long from = metrics.time().nanos();
            real.force();
            metrics.syncs().add(metrics.time().nanos() - from);
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
