package turtlelab.drivers.exec;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;

/** Native control of how this process handles SIGINT; Java reacts only to the first one. */
final class SigintDisposition {

    private static final int SIGINT = 2;
    private static final MemorySegment SIG_DFL = MemorySegment.NULL;

    private SigintDisposition() {}

    /**
     * Restores the default action with {@code signal(2)}: the next SIGINT terminates the process.
     */
    @SuppressWarnings("restricted") // labctl runs with native access; this resets a signal handler
    static void restoreDefault() {
        var linker = Linker.nativeLinker();
        try {
            var signal = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("signal"), FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS));
            var _ = (MemorySegment) signal.invokeExact(SIGINT, SIG_DFL);
        } catch (Throwable _) { // no such function: a second Ctrl-C waits like the first
            return;
        }
    }
}
