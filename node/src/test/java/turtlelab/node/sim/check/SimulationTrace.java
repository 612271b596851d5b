package turtlelab.node.sim.check;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import turtlelab.node.consensus.RaftMessage;

/** The events of a run, as a hash that two runs of a seed must share, and optionally as text. */
public final class SimulationTrace {
    private static final int KEPT = Integer.getInteger("sim.words", 150);

    private final VirtualScheduler scheduler;
    private final boolean verbose;
    private final Deque<String> lines = new ArrayDeque<>();
    private long hash = 0xCBF29CE484222325L;

    public SimulationTrace(VirtualScheduler scheduler, boolean verbose) {
        this.scheduler = scheduler;
        this.verbose = verbose;
    }

    /** Notes an event; the format's arguments are the numbers. */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    public void event(String format, Object... numbers) {
        hash = mix(hash ^ scheduler.nanos(), format.hashCode());
        for (var number : numbers) {
            // names, not identities: an enum's hash code differs from one JVM to the next
            hash = mix(hash, number instanceof Long n ? n : number.toString().hashCode());
        }
        if (verbose) {
            log(format.formatted(numbers));
        }
    }

    /** Records a delivered message; heartbeats are left out of the text. */
    public void arrives(RaftMessage message) {
        var route = message.from().value() << 8 | message.to().value();
        hash = mix(hash ^ scheduler.nanos(), message.term() << 16 ^ route);
        if (verbose
                && !(message instanceof RaftMessage.Heartbeat)
                && !(message instanceof RaftMessage.HeartbeatResponse)) {
            log("arrives " + message);
        }
    }

    public long hash() {
        return hash;
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    private void log(String line) {
        if (lines.size() == KEPT) {
            lines.removeFirst();
        }
        lines.add("%9.3f s  %s".formatted(scheduler.nanos() / 1e9, line));
    }

    public static long mix(long hash, long value) {
        var mixed = (hash ^ value) * 0x9E3779B97F4A7C15L;
        return mixed ^ mixed >>> 29;
    }
}
