package turtlelab.node.base;

/** The maximum heap of this process; every memory limit is a fraction of it. */
public final class HeapLimit {
    private static final long BYTES = Runtime.getRuntime().maxMemory();

    private HeapLimit() {}

    /** Bytes of the whole heap. */
    public static long bytes() {
        return BYTES;
    }

    /** The heap divided into this many parts, capped at a size beyond which more is useless. */
    public static long part(int parts, long cap) {
        return Math.min(BYTES / parts, cap);
    }

    /** Whether the reachable objects clearly exceed a size. It collects garbage if that is in doubt. */
    public static boolean isLiveDataAbove(long bytes) {
        var runtime = Runtime.getRuntime();
        if (runtime.totalMemory() - runtime.freeMemory() <= bytes + BYTES / 16) {
            return false;
        }
        runtime.gc();
        return runtime.totalMemory() - runtime.freeMemory() > bytes;
    }
}
