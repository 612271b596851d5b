package turtlelab.node.sim.disk;

import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import turtlelab.node.storage.files.StateFile;
import turtlelab.node.storage.files.StateFolder;

/**
 * A member's state directory on a disk with a page cache, with no thread, clock or randomness of
 * its own. It is the state's counterpart of {@link SimulatedDisk}; its files can grow and be
 * truncated.
 *
 * <p>All writes survive a kill. A power loss drops part of the unsynced data: any sectors of any
 * writes, the last write torn in mid-sector, sizes as of some earlier moment, and any directory
 * changes.
 */
public final class SimulatedFolder {
    private final SimulatedDirectory<PagedFile> directory;
    private DiskFaultHook faults = DiskFaultHook.NONE;
    private @Nullable RandomGenerator tearing;
    private int process;

    /** Creates an empty folder. */
    public SimulatedFolder() {
        this(new SimulatedDirectory<>());
    }

    private SimulatedFolder(SimulatedDirectory<PagedFile> directory) {
        this.directory = directory;
    }

    /**
     * Called before each write, sync, truncate, create, rename and delete, as in "write state.mv".
     * If it throws (full disk, I/O error) or calls {@link #kill} or {@link #losePower}, the
     * operation is not performed. All later operations of a killed process throw.
     */
    public void setFaults(DiskFaultHook faults) {
        this.faults = faults;
    }

    /** From now on, writes that fail or are interrupted by a crash are partly performed. */
    public void tearWrites(RandomGenerator random) {
        this.tearing = random;
    }

    /** Opens the folder for a new process and invalidates earlier handles. */
    public StateFolder open() {
        return new Handle(++process);
    }

    /** Kills the process; its writes survive. */
    public void kill() {
        process++;
    }

    /** Simulates a power loss, which drops part of the unsynced data. */
    public void losePower(RandomGenerator random) {
        kill();
        directory.losePower(random, file -> file.losePower(random));
    }

    /** An independent copy of the disk in its current state. */
    public SimulatedFolder copy() {
        var copy = new SimulatedFolder(directory.copy(PagedFile::copy));
        copy.process = process;
        return copy;
    }

    /** Replaces the disk with an empty one. */
    public void wipe() {
        kill();
        directory.wipe();
    }

    public List<String> files() {
        return directory.list();
    }

    public byte[] contents(String name) {
        return directory.file(name).bytes();
    }

    /** Adds a file durably, bypassing the cache. */
    public void put(String name, byte[] bytes) {
        directory.putDurably(name, new PagedFile(bytes));
    }

    /** The folder as one process sees it. */
    private final class Handle implements StateFolder {
        private final int own;

        Handle(int own) {
            this.own = own;
        }

        @Override
        public String describe(String name) {
            return name;
        }

        @Override
        public List<String> list() {
            return files();
        }

        @Override
        public StateFile open(String name) throws IOException {
            if (!directory.has(name)) {
                before("create " + name);
                directory.create(name, new PagedFile(new byte[0]));
            }
            return new SimulatedStateFile(name, directory.file(name), own, access);
        }

        @Override
        public void rename(String from, String to) throws IOException {
            before("rename " + from);
            directory.rename(from, to);
        }

        @Override
        public void delete(String name) throws IOException {
            if (directory.has(name)) {
                before("delete " + name);
                directory.delete(name);
            }
        }

        @Override
        public void sync() throws IOException {
            before("sync folder");
            directory.sync();
        }

        private void before(String operation) throws IOException {
            access.before(own, operation);
        }
    }

    private final SimulatedStateFile.Access access = new SimulatedStateFile.Access() {
        @Override
        public boolean lives(int asking) {
            return asking == process;
        }

        @Override
        public void before(int asking, String operation) throws IOException {
            requireAlive(asking, operation);
            faults.before(operation);
            requireAlive(asking, operation);
        }

        @Override
        public int written(int length) {
            return tearing == null ? 0 : tearing.nextInt(length + 1);
        }
    };
}
