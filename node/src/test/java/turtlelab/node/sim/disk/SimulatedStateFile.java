package turtlelab.node.sim.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import turtlelab.node.storage.files.StateFile;
import turtlelab.node.storage.files.StateFolder;

/** A process's handle to a simulated state file. */
final class SimulatedStateFile implements StateFile {
    private final String name;
    private final PagedFile file;
    private final int process;
    private final Access access;
    private boolean closed;

    /** The folder's checks and faults for a process's operations. */
    interface Access {
        boolean lives(int process);

        void before(int process, String operation) throws IOException;

        /** How many bytes a failing write still writes. */
        int written(int length);

        default void requireAlive(int process, String operation) throws IOException {
            if (!lives(process)) {
                throw new IOException("a process that is gone tried to " + operation);
            }
        }
    }

    SimulatedStateFile(String name, PagedFile file, int process, Access access) throws IOException {
        this.name = name;
        this.file = file;
        this.process = process;
        this.access = access;
        access.requireAlive(process, "open " + name);
        if (file.holder == process) {
            throw new StateFolder.FileInUseException(name);
        }
        file.holder = process;
    }

    @Override
    public long size() throws IOException {
        requireOpen("measure");
        return file.size();
    }

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
        requireOpen("read");
        if (position + into.remaining() > file.size()) {
            throw new EOFException(name + " has " + file.size() + " bytes");
        }
        file.read((int) position, into);
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
        requireOpen("write");
        var written = new byte[bytes.remaining()];
        bytes.get(written);
        try {
            access.before(process, "write " + name);
        } catch (IOException e) {
            file.write((int) position, written, access.written(written.length));
            throw e;
        }
        file.write((int) position, written, written.length);
    }

    @Override
    public void truncate(long size) throws IOException {
        requireOpen("truncate");
        access.before(process, "truncate " + name);
        file.truncate((int) size);
    }

    /** A failed sync drops the dirty pages, as on Linux, so the next one succeeds. */
    @Override
    public void sync() throws IOException {
        requireOpen("sync");
        try {
            access.before(process, "sync " + name);
        } catch (IOException e) {
            if (access.lives(process)) {
                file.forgetUnsynced();
            }
            throw e;
        }
        file.sync();
    }

    @Override
    public void close() {
        if (!closed && access.lives(process)) {
            file.holder = PagedFile.NO_PROCESS;
        }
        closed = true;
    }

    private void requireOpen(String operation) throws IOException {
        access.requireAlive(process, operation + " " + name);
        if (closed) {
            throw new IOException(name + " is closed");
        }
    }
}
