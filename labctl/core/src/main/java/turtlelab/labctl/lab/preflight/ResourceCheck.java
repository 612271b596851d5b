package turtlelab.labctl.lab.preflight;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import turtlelab.common.host.ProcFields;
import turtlelab.common.host.ProcFs;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.SizeFormat;

/**
 * A check that this machine has enough memory and disk for nodes.
 *
 * @param heap Java heap of each turtled, such as {@code 256m}
 * @param folder where their files will be
 * @param proc the directory {@code /proc}
 */
public record ResourceCheck(Engine engine, String heap, Path folder, Path proc) {

    private static final long MIB = 1024 * 1024;

    /** What a node needs at startup, and what it may need later. */
    private static final long MIN_DISK = 128 * MIB;

    private static final long RECOMMENDED_DISK = 512 * MIB;
    private static final long MIN_MEMORY_TURTLED = 192 * MIB;
    private static final long MIN_MEMORY_ETCD = 64 * MIB;
    private static final long NON_HEAP_MEMORY = 128 * MIB;

    /** A cap that keeps sums of heap sizes from overflowing. */
    private static final double MAX_HEAP_BYTES = 1e15;

    private static final String FEWER = "close other programs, or run fewer nodes (--nodes 1)";
    private static final String SMALLER = "set a smaller heap in lab.yaml, or run fewer nodes";

    /** Checks against the real {@code /proc}. */
    public ResourceCheck(Engine engine, String heap, Path folder) {
        this(engine, heap, folder, ProcFs.root());
    }

    /** Checks for the nodes of a lab. */
    public ResourceCheck(LiveLab lab) {
        this(lab.spec().engine(), lab.spec().heap(), lab.folder().path());
    }

    /** Checks the disk space for starting this many nodes. */
    public Diagnostic disk(int nodes) {
        var there = nearestExisting(folder);
        // Files.getFileStore fails in a chroot, whose root is no mount point.
        var volume = there.toFile();
        if (volume.getTotalSpace() == 0) {
            return Diagnostic.note("disk: free space unknown at " + there, "see `df -h`");
        }
        long free = volume.getUsableSpace();
        var what = "disk: %s free at %s".formatted(SizeFormat.of(free), there);
        var need = new Need(nodes, free, MIN_DISK, RECOMMENDED_DISK);
        return enough(what, need, "free disk space: see `df -h`");
    }

    /**
     * Checks the memory for starting this many nodes.
     *
     * @param heaps how many full heaps must fit into the machine
     */
    public Diagnostic memory(int nodes, int heaps) {
        var available = availableMemory();
        if (available.isEmpty()) {
            return Diagnostic.note("memory: unknown on this system", "");
        }
        long free = available.getAsLong() + meminfo("SwapFree:").orElse(0);
        var what = "memory: %s available".formatted(SizeFormat.of(free));
        if (engine == Engine.ETCD) {
            var need = new Need(nodes, free, MIN_MEMORY_ETCD, 2 * MIN_MEMORY_ETCD);
            return enough(what, need, FEWER);
        }
        long machine = meminfo("MemTotal:").orElse(0) + meminfo("SwapTotal:").orElse(0);
        return heaps * heapBytes() > machine
                ? Diagnostic.problem(
                        "memory: %d heaps of %s are more than this machine has, %s"
                                .formatted(heaps, heap, SizeFormat.of(machine)),
                        SMALLER)
                : enough(what, new Need(nodes, free, MIN_MEMORY_TURTLED, heapBytes() + NON_HEAP_MEMORY), FEWER);
    }

    /** The bytes that new processes can use without swapping; empty where that is unknown. */
    public OptionalLong availableMemory() {
        return meminfo("MemAvailable:");
    }

    /** The free bytes, and the minimum and recommended bytes per node. */
    private record Need(int nodes, long free, long minimum, long enough) {}

    private static Diagnostic enough(String what, Need need, String fix) {
        if (need.free() >= need.nodes() * need.enough()) {
            return Diagnostic.ok(what);
        }
        long minimum = need.nodes() * need.minimum();
        return need.free() >= minimum
                ? Diagnostic.note(
                        "%s; in the long run %d nodes need up to %s"
                                .formatted(what, need.nodes(), SizeFormat.of(need.nodes() * need.enough())),
                        fix)
                : Diagnostic.problem("%s; %d nodes need %s".formatted(what, need.nodes(), SizeFormat.of(minimum)), fix);
    }

    /** One node's Java heap in bytes, from {@code 256m}. */
    private long heapBytes() {
        int digits = heap.length() - 1;
        double number = Double.parseDouble(heap.substring(0, digits));
        long unit = switch (Character.toLowerCase(heap.charAt(digits))) {
            case 'k' -> 1024;
            case 'm' -> MIB;
            default -> 1024 * MIB;
        };
        return (long) Math.min(number * unit, MAX_HEAP_BYTES);
    }

    private OptionalLong meminfo(String label) {
        return ProcFields.number(proc.resolve("meminfo"), label).stream()
                .map(kilobytes -> kilobytes * 1024)
                .findFirst();
    }

    private static Path nearestExisting(Path path) {
        var existing = path;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return existing;
    }
}
