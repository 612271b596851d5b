package turtlelab.node.app.systemd;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/**
 * A sender of datagrams to Unix sockets, which Java supports only for streams. It calls the C
 * library with Linux's constants ({@code unix(7)}).
 */
final class UnixDatagram {
    private static final int AF_UNIX = 1;

    /** {@code SOCK_DGRAM | SOCK_CLOEXEC}. */
    private static final int DATAGRAM = 2 | 0x80000;

    /** A missing receiver fails the call instead of raising SIGPIPE. */
    private static final int MSG_NOSIGNAL = 0x4000;

    private static final int SOL_SOCKET = 1;
    private static final int SO_SNDTIMEO = 21;
    private static final long SECONDS_TO_WAIT = 5;
    private static final int EINTR = 4;
    private static final int MAX_ATTEMPTS = 3;

    /** {@code sizeof(sun_path)}. */
    private static final int MAX_PATH_BYTES = 108;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final MethodHandle DOWNCALL = sixArgDowncall();

    private UnixDatagram() {}

    /**
     * Sends it, and waits for a receiver whose queue is full for at most five seconds per attempt.
     *
     * @param path of the socket; one that begins with {@code @} is an abstract name
     * @throws IOException when it cannot be sent; the message says to where, and why
     */
    static void send(String path, String text) throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IOException("%s: Unix datagram sockets are supported only on Linux".formatted(path));
        }
        try (var arena = Arena.ofConfined()) {
            new Call(arena, path).send(text.getBytes(UTF_8));
        }
    }

    /** The native calls of one send, and the segment that captures errno. */
    private record Call(Arena arena, MemorySegment state, String path) {
        Call(Arena arena, String path) {
            this(arena, arena.allocate(CALL_STATE), path);
        }

        void send(byte[] bytes) throws IOException {
            var address = address();
            int socket = invoke("socket", AF_UNIX, DATAGRAM, 0, 0, 0, 0);
            try {
                var time = arena.allocateFrom(JAVA_LONG, SECONDS_TO_WAIT, 0); // a timeval
                invoke("setsockopt", socket, SOL_SOCKET, SO_SNDTIMEO, at(time), time.byteSize(), 0);
                sendTo(socket, arena.allocateFrom(JAVA_BYTE, bytes), address);
            } finally {
                invoke("close", socket, 0, 0, 0, 0, 0);
            }
        }

        /** A send that waits with a timeout fails with EINTR when the process is paused, so it is repeated. */
        private void sendTo(int socket, MemorySegment data, MemorySegment address) throws IOException {
            for (int attempt = 1; ; attempt++) {
                try {
                    invoke("sendto", socket, at(data), data.byteSize(), MSG_NOSIGNAL, at(address), address.byteSize());
                    return;
                } catch (IOException e) {
                    if (errno() != EINTR || attempt == MAX_ATTEMPTS) {
                        throw e;
                    }
                }
            }
        }

        private int errno() {
            return (int) CALL_STATE.varHandle(PathElement.groupElement("errno")).get(state, 0L);
        }

        private static long at(MemorySegment segment) {
            return segment.address();
        }

        /** {@code sockaddr_un}: the family, then the path without its terminating zero. */
        private MemorySegment address() throws IOException {
            var name = path.getBytes(UTF_8);
            if (!path.matches("[/@].+") || name.length >= MAX_PATH_BYTES) {
                throw new IOException("%s is not a Unix socket address".formatted(path));
            }
            if (name[0] == '@') {
                name[0] = 0;
            }
            var address = arena.allocate(JAVA_SHORT.byteSize() + name.length, 2);
            address.set(JAVA_SHORT, 0, (short) AF_UNIX);
            MemorySegment.copy(name, 0, address, JAVA_BYTE, JAVA_SHORT.byteSize(), name.length);
            return address;
        }

        private int invoke(String function, long a, long b, long c, long d, long e, long f) throws IOException {
            var code = LINKER.defaultLookup().find(function).orElseThrow();
            int result;
            try {
                result = (int) (long) DOWNCALL.invokeExact(code, state, a, b, c, d, e, f);
            } catch (RuntimeException | Error bug) {
                throw bug;
            } catch (Throwable other) { // the C library throws nothing
                throw new IllegalStateException(other);
            }
            if (result < 0) {
                throw new IOException("%s: %s failed, errno %d".formatted(path, function, errno()));
            }
            return result;
        }
    }

    /**
     * One handle for any function of up to six machine words: on x86-64 and AArch64 they are passed
     * in registers, and extra ones are ignored. A handle per function would cost a tenth of the
     * startup work.
     */
    @SuppressWarnings("restricted") // the launchers allow native access
    private static MethodHandle sixArgDowncall() {
        var args = new MemoryLayout[6];
        Arrays.fill(args, JAVA_LONG);
        return LINKER.downcallHandle(FunctionDescriptor.of(JAVA_LONG, args), ERRNO);
    }
}
