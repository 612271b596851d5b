package turtlelab.common.host;

import java.util.List;
import java.util.Optional;

/**
 * A PID with its start time, which identifies a process even if the PID is reused.
 *
 * @param startTicks clock ticks from boot to the start of the process
 */
public record ProcessIdentity(long pid, long startTicks) {

    /**
     * The fields that we use of {@code /proc/PID/stat}.
     *
     * @param state of the main thread
     * @param threads the number of live threads; a zombie counts itself
     */
    public record Stat(ProcessIdentity identity, char state, int threads) {

        /**
         * Whether it is neither dead nor a zombie waiting to be reaped. If only the main thread has
         * exited, the others still hold the ports.
         */
        public boolean isAlive() {
            return switch (state) {
                case 'Z' -> threads > 1;
                case 'X', 'x' -> false;
                default -> true;
            };
        }

        /** Whether a tracer holds the thread, either at a system call or because a signal has stopped it. */
        public boolean isInTracingStop() {
            return state == 't';
        }

        /**
         * Whether the process is stopped by a signal or by a debugger. strace also stops single threads at their
         * system calls, and all threads while it attaches. So a traced process is paused only if all its threads are
         * stopped while the tracer sleeps.
         *
         * @param tracing in a tracing stop, the tracer and then each thread, read in that order
         */
        public boolean isPaused(List<Stat> tracing) {
            if (!isInTracingStop()) {
                return state == 'T';
            }
            return tracing.size() > 1
                    && tracing.getFirst().state == 'S'
                    && tracing.stream().skip(1).allMatch(Stat::isInTracingStop);
        }
    }

    /**
     * Parses {@code /proc/PID/stat} (proc(5): field 1 pid, 3 state, 20 threads, 22 start time).
     * Field 2, the command name, is in parentheses and may contain spaces and parentheses.
     *
     * @return empty if the line is malformed or truncated
     */
    public static Optional<Stat> parse(String line) {
        int open = line.indexOf(" (");
        int close = line.lastIndexOf(") ");
        if (open <= 0 || close < open) {
            return Optional.empty();
        }
        var fields = line.substring(close + 2).strip().split(" ", -1);
        if (fields.length < 20 || fields[0].length() != 1) {
            return Optional.empty();
        }
        try {
            long pid = Long.parseLong(line.substring(0, open));
            var identity = new ProcessIdentity(pid, Long.parseLong(fields[19]));
            int threads = Integer.parseInt(fields[17]);
            return Optional.of(new Stat(identity, fields[0].charAt(0), threads));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }
}
