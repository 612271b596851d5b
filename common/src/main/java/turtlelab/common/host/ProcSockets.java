package turtlelab.common.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A reader of this machine's TCP sockets and their owners (proc(5)). */
public final class ProcSockets {

    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final Pattern SPACES = Pattern.compile(" +");
    private static final int FIELDS = 10;
    private static final String KEEPALIVE_TIMER = "02:";

    private ProcSockets() {}

    /**
     * A line of a table.
     *
     * @param timer the kind of the active timer and its remaining hundredths of a second, both in hexadecimal
     */
    public record Row(String local, String remote, String state, String timer, String user, String inode) {
        /** Whether the kernel will send a TCP keepalive within this time. */
        public boolean sendsKeepaliveWithin(Duration limit) {
            return timer.startsWith(KEEPALIVE_TIMER)
                    && Long.parseLong(timer.substring(KEEPALIVE_TIMER.length()), 16) * 10 <= limit.toMillis();
        }

        public boolean isHeldBy(long pid) {
            return filesOf(pid).contains(file());
        }

        /** The target of the links to this socket in {@code /proc/PID/fd}. */
        public String file() {
            return "socket:[" + inode + "]";
        }
    }

    /** The targets of a process's file descriptors. */
    public static List<String> filesOf(long pid) {
        try (var files = Files.list(ProcFs.ofProcess(pid, "fd"))) {
            return files.map(ProcFs::readLink).toList();
        } catch (IOException | UncheckedIOException _) { // another user's, or gone
            return List.of();
        }
    }

    /** Those of these addresses to which one of the processes is connected; none without /proc. */
    public static List<InetSocketAddress> connectedTo(List<InetSocketAddress> addresses, List<Long> pids) {
        var remotes = heldBy(pids).map(Row::remote).toList();
        return addresses.stream()
                .filter(it -> remotes.stream().anyMatch(remote -> remote.endsWith(encode(it))))
                .toList();
    }

    /** The sockets of these processes; none without /proc. */
    public static Stream<Row> heldBy(List<Long> pids) {
        var files = pids.stream().flatMap(it -> filesOf(it).stream()).collect(Collectors.toSet());
        return rows(it -> files.contains(it.file()));
    }

    public static boolean areListed() {
        return Files.exists(TABLES.getFirst());
    }

    /** Whether this process runs with the user ID of a row; false without /proc. */
    public static boolean isOwnUser(String user) {
        try {
            return user.equals(String.valueOf(Files.getAttribute(Path.of("/proc/self"), "unix:uid")));
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    public static Optional<Row> find(Predicate<Row> wanted) {
        return rows(wanted).findFirst();
    }

    /** Filters while it reads: a whole table outlives young collections, and grows the heap. */
    public static Stream<Row> rows(Predicate<Row> wanted) {
        return TABLES.stream().flatMap(it -> rowsOf(it, wanted).stream());
    }

    private static List<Row> rowsOf(Path table, Predicate<Row> wanted) {
        try (var lines = Files.lines(table)) {
            return lines.skip(1)
                    .map(line -> SPACES.split(line.strip(), FIELDS + 1))
                    .filter(it -> it.length >= FIELDS)
                    .map(it -> new Row(it[1], it[2], it[3], it[5], it[7], it[9]))
                    .filter(wanted)
                    .toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** As the kernel writes it on little-endian machines: 127.0.0.2:80 is 0200007F:0050. */
    public static String encode(InetSocketAddress address) {
        byte[] raw = address.getAddress().getAddress();
        return "%02X%02X%02X%02X:%04X".formatted(raw[3], raw[2], raw[1], raw[0], address.getPort());
    }
}
