package turtlelab.node.app.supervisor;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/**
 * Calls functions of up to six words. They are passed in registers, and a function that takes fewer
 * looks at no more; so on x86-64 and on AArch64. A shape for each function would cost a start a
 * tenth of its work.
 */
final class CLibrary {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final MethodHandle SIX_WORDS = sixWords();

    private CLibrary() {}

    /**
     * Gives the function's {@code int}.
     *
     * @throws IOException with its errno, when that is negative
     */
    static int call(String function, long a, long b, long c, long d, long e, long f)
            throws IOException {
        var code = LINKER.defaultLookup().find(function).orElseThrow();
        try (var arena = Arena.ofConfined()) {
            var state = arena.allocate(CALL_STATE);
            int answer = (int) (long) SIX_WORDS.invokeExact(code, state, a, b, c, d, e, f);
            if (answer < 0) {
                var errno = CALL_STATE.varHandle(PathElement.groupElement("errno"));
                throw new IOException(
                        "%s failed, errno %d".formatted(function, (int) errno.get(state, 0L)));
            }
            return answer;
        } catch (IOException | RuntimeException | Error known) {
            throw known;
        } catch (Throwable other) { // the C library throws nothing
            throw new IllegalStateException(other);
        }
    }

    @SuppressWarnings("restricted") // the launchers allow native access
    private static MethodHandle sixWords() {
        var words = new MemoryLayout[6];
        Arrays.fill(words, ValueLayout.JAVA_LONG);
        return LINKER.downcallHandle(
                FunctionDescriptor.of(ValueLayout.JAVA_LONG, words),
                Linker.Option.captureCallState("errno"));
    }
}
