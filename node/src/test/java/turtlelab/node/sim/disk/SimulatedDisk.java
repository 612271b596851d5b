package turtlelab.node.sim.disk;

import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import turtlelab.node.consensus.wal.LogDirectory;
import turtlelab.node.consensus.wal.LogFile;

/**
 * One directory on a disk with a page cache. What was not synced may survive a loss of power in any
 * part: sectors of unsynced writes in any combination, the last write torn in mid-sector; names,
 * when the directory was not synced, in any combination too.
 */
public final class SimulatedDisk {
    private final SimulatedDirectory<SimulatedFile> directory = new SimulatedDirectory<>();
    private DiskFaultHook faults = DiskFaultHook.NONE;
    private boolean syncFails;
    private int holder;

    /** Called before each operation that changes something. */
    public void setFaults(DiskFaultHook faults) {
        this.faults = faults;
    }

    /** Opens the directory for a new process and invalidates earlier handles. */
    public LogDirectory open() {
        syncFails = false;
        return new Handle(++holder);
    }

    /** The next sync of a file fails, if it comes before the end of the process. */
    public void failNextSync() {
        syncFails = true;
    }

    /** Kills the process; the page cache survives. */
    public void kill() {
        holder++;
    }

    /** Simulates a power loss, which drops part of the unsynced data. */
    public void losePower(RandomGenerator random) {
        kill();
        directory.losePower(random, file -> file.losePower(random));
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
        return directory.file(name).bytes().clone();
    }

    /** Overwrites a file, bypassing the cache. */
    public void overwrite(String name, byte[] bytes) {
        directory.file(name).overwrite(bytes);
    }

    /** Flips a random bit in the written part of a file with this suffix. */
    public void flipBit(String suffix, RandomGenerator random) {
        var candidates = files().stream().filter(name -> name.endsWith(suffix)).toList();
        var file = candidates.get(random.nextInt(candidates.size()));
        var bytes = contents(file);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        bytes[random.nextInt(end)] ^= (byte) (1 << random.nextInt(8));
        overwrite(file, bytes);
    }

    public void remove(String name) {
        directory.deleteDurably(name);
    }

    /** The directory as one process sees it. */
    private final class Handle implements LogDirectory {
        private final int process;

        Handle(int process) {
            this.process = process;
        }

        @Override
        public String name() {
            return "wal";
        }

        @Override
        public List<String> list() {
            return files();
        }

        @Override
        public LogFile create(String name, long size) throws IOException {
            before("create " + name);
            var created = new SimulatedFile((int) size);
            directory.create(name, created);
            return handle(name, created);
        }

        @Override
        public LogFile open(String name) {
            return handle(name, directory.file(name));
        }

        private LogFile handle(String name, SimulatedFile file) {
            return file.handle(operation -> before(operation + " " + name));
        }

        @Override
        public void rename(String from, String to) throws IOException {
            before("rename " + from);
            directory.rename(from, to);
        }

        @Override
        public void delete(String name) throws IOException {
            before("delete " + name);
            directory.delete(name);
        }

        @Override
        public void sync() throws IOException {
            before("sync directory");
            directory.sync();
        }

        @Override
        public void prepare(long size) {}

        @Override
        public void close() {}

        private void before(String operation) throws IOException {
            if (process != holder) {
                throw new IOException("a process that is gone tried to " + operation);
            }
            faults.before(operation);
            if (syncFails && operation.startsWith("force")) {
                syncFails = false;
                throw new IOException("the disk failed to " + operation);
            }
        }
    }
}
