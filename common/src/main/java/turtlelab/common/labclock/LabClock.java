package turtlelab.common.labclock;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.common.base.Clock;

/**
 * A clock shared through a small file that all of a lab's nodes map, so that its speed changes for
 * all at the same instant and it never goes back. It has one writer and is lock-free across
 * processes.
 *
 * <p>The file holds a version and two pages, of which the version selects one. A new page is
 * published without a start time, which its first reader fills in. It therefore starts after every
 * reading taken with the old page, even if the writer is paused midway.
 */
public final class LabClock {

    /** The environment variable that gives a node the clock file to follow. */
    public static final String VARIABLE = "TURTLED_LAB_CLOCK";

    private static final VarHandle WORD = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final List<ClockSpeed> SPEEDS = List.of(ClockSpeed.values());

    // Page layout: speed, fast-forward and start; the same for the previous mapping, and its
    // reading.
    private static final int VERSION = 0;
    private static final int FAST_FORWARD = 8;
    private static final int SINCE = 16;
    private static final int BEFORE = 24;
    private static final int READING = 48;
    private static final int PAGE = 56;

    /** A bit beside the speed, which older nodes ignore. */
    private static final long UNLIMITED_PAUSE = 1 << 8;

    private static final int SIZE = Long.BYTES + 2 * PAGE;

    private final ByteBuffer file;
    private final Clock host;
    private volatile Snapshot snapshot = new Snapshot(0, new ClockMapping(ClockSpeed.FULL, 0, 0, 0, true));

    private record Snapshot(long version, ClockMapping mapping) {}

    private LabClock(ByteBuffer file, Clock host) {
        this.file = file;
        this.host = host;
    }

    /** The clock in this file; a new one runs at full speed. */
    public static LabClock open(Path path, Clock host) throws IOException {
        create(path);
        try (var file = FileChannel.open(path, READ, WRITE)) {
            return new LabClock(file.map(FileChannel.MapMode.READ_WRITE, 0, SIZE), host);
        }
    }

    /** Creates the file if it is missing, without mapping it. Windows does not delete a file that is mapped. */
    public static void create(Path path) throws IOException {
        try (var file = FileChannel.open(path, CREATE, WRITE)) {
            while (file.size() < SIZE) { // a sparse file could not be filled on a full disk
                file.write(ByteBuffer.allocate(SIZE), 0);
            }
        }
    }

    /** Reads the speed without modifying the file; full speed if there is no file. */
    public static ClockSpeed speedIn(Path path, Clock host) {
        try {
            var bytes = ByteBuffer.wrap(Files.readAllBytes(path));
            if (bytes.limit() < SIZE) {
                return ClockSpeed.FULL;
            }
            long version = bytes.getLong(VERSION);
            var mapping = mapping(bytes, page(version), 0);
            return mapping.since() == unstarted(version) ? mapping.speed() : mapping.speedAt(host.nanos());
        } catch (IOException _) {
            return ClockSpeed.FULL;
        }
    }

    /** The lab's time, for durations only. */
    public long nanos() {
        while (true) {
            var now = snapshot();
            long reading = host.nanos();
            if (version() == now.version()) {
                return now.mapping().at(reading);
            }
        }
    }

    public ClockSpeed speed() {
        var mapping = snapshot().mapping();
        return mapping.speed() == ClockSpeed.HAND ? mapping.speedAt(host.nanos()) : mapping.speed();
    }

    public boolean isFastForwarding() {
        return snapshot().mapping().isFastForwardingAt(host.nanos());
    }

    /** Runs the clock at full speed for the given duration, and then at the given speed. */
    public synchronized void set(ClockSpeed speed, Duration fastForward) {
        set(speed, fastForward, snapshot().mapping().isPauseLimited());
    }

    /** Lets every later pause last until the speed is changed. */
    public synchronized void removePauseLimit() {
        set(speed(), Duration.ZERO, false);
    }

    private void set(ClockSpeed speed, Duration fastForward, boolean isPauseLimited) {
        var old = snapshot();
        var before = old.mapping();
        long version = old.version() + 1;
        int page = page(version);
        write(page, new ClockMapping(speed, fastForward.toNanos(), unstarted(version), 0, isPauseLimited));
        write(page + BEFORE, before);
        file.putLong(page + READING, before.reading());
        WORD.setVolatile(file, VERSION, version);
        snapshot = read(version);
    }

    private void write(int at, ClockMapping mapping) {
        long speed = SPEEDS.indexOf(mapping.speed()) | (mapping.isPauseLimited() ? 0 : UNLIMITED_PAUSE);
        file.putLong(at, speed).putLong(at + FAST_FORWARD, mapping.fastForward());
        WORD.setVolatile(file, at + SINCE, mapping.since());
    }

    private Snapshot snapshot() {
        var now = snapshot;
        for (long version = version(); version != now.version(); version = version()) {
            now = read(version);
            if (version() == version) { // otherwise the page may have been reused meanwhile
                snapshot = now;
            }
        }
        return now;
    }

    private Snapshot read(long version) {
        int page = page(version);
        var _ = (boolean) WORD.compareAndSet(file, page + SINCE, unstarted(version), host.nanos());
        var before = mapping(file, page + BEFORE, file.getLong(page + READING));
        var mapping = mapping(file, page, before.at(file.getLong(page + SINCE)));
        VarHandle.acquireFence();
        return new Snapshot(version, mapping);
    }

    private long version() {
        return (long) WORD.getVolatile(file, VERSION);
    }

    private static ClockMapping mapping(ByteBuffer file, int at, long reading) {
        var speed = SPEEDS.get(Math.floorMod(file.getLong(at), SPEEDS.size()));
        return new ClockMapping(
                speed,
                file.getLong(at + FAST_FORWARD),
                file.getLong(at + SINCE),
                reading,
                (file.getLong(at) & UNLIMITED_PAUSE) == 0);
    }

    private static int page(long version) {
        return Long.BYTES + (int) (version & 1) * PAGE;
    }

    /**
     * The marker for no start time. It differs per version, so a late reader cannot start a newer
     * one.
     */
    private static long unstarted(long version) {
        return Long.MIN_VALUE + version;
    }
}
