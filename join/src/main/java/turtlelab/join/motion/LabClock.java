package turtlelab.join.motion;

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
import turtlelab.join.base.Clock;

/**
 * A clock shared through a small file that all of a lab's nodes map, so that its speed changes for all at the same instant and it never goes back. It has one writer and is lock-free across processes. <p>The file holds a version and two pages, of which the version selects one. A new page is published without a start time, which its first reader fills in. It therefore starts after every reading taken with the old page, even if the writer is paused midway.
 */
public final class LabClock {

    /**
 * The environment variable that gives a node the clock file to follow.
 */
    public static final String VARIABLE = "TURTLED_LAB_CLOCK";

    private static final VarHandle WORD =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final List<Pace> PACES = List.of(Pace.values());

    // Page layout: speed, fast-forward and start; the same for the previous mapping, and its reading.
    private static final int EDITION = 0;
    private static final int LEAP = 8;
    private static final int SINCE = 16;
    private static final int BEFORE = 24;
    private static final int READING = 48;
    private static final int PAGE = 56;
    private static final int SIZE = Long.BYTES + 2 * PAGE;

    private final ByteBuffer file;
    private final Clock machine;
    private volatile Known known = new Known(0, new Tempo(Pace.FULL, 0, 0, 0));

    private record Known(long edition, Tempo tempo) {}

    private LabClock(ByteBuffer file, Clock machine) {
        this.file = file;
        this.machine = machine;
    }

    /** The clock in this file; a new one runs at full speed. */
    public static LabClock open(Path path, Clock machine) throws IOException {
        try (var file = FileChannel.open(path, CREATE, READ, WRITE)) {
            while (file.size() < SIZE) { // a sparse file could not be filled on a full disk
                file.write(ByteBuffer.allocate(SIZE), 0);
            }
            return new LabClock(file.map(FileChannel.MapMode.READ_WRITE, 0, SIZE), machine);
        }
    }

    /**
 * Reads the speed without modifying the file; full speed if there is no file.
 */
    public static Pace paceIn(Path path, Clock machine) {
        try {
            var bytes = ByteBuffer.wrap(Files.readAllBytes(path));
            if (bytes.limit() < SIZE) {
                return Pace.FULL;
            }
            long edition = bytes.getLong(EDITION);
            var tempo = tempo(bytes, page(edition), 0);
            return tempo.since() == unbegun(edition) ? tempo.pace() : tempo.paceAt(machine.nanos());
        } catch (IOException _) {
            return Pace.FULL;
        }
    }

    /** The lab's time, for durations only. */
    public long nanos() {
        while (true) {
            var now = known();
            long reading = machine.nanos();
            if (edition() == now.edition()) {
                return now.tempo().at(reading);
            }
        }
    }

    public Pace pace() {
        var tempo = known().tempo();
        return tempo.pace() == Pace.HAND ? tempo.paceAt(machine.nanos()) : tempo.pace();
    }

    public boolean isLeaping() {
        return known().tempo().leapsAt(machine.nanos());
    }

    /**
 * Runs the clock at full speed for the given duration, and then at the given speed.
 */
    public synchronized void set(Pace pace, Duration leap) {
        var old = known();
        var before = old.tempo();
        long edition = old.edition() + 1;
        int page = page(edition);
        write(page, pace, leap.toNanos(), unbegun(edition));
        write(page + BEFORE, before.pace(), before.leap(), before.since());
        file.putLong(page + READING, before.reading());
        WORD.setVolatile(file, EDITION, edition);
        known = read(edition);
    }

    private void write(int at, Pace pace, long leap, long since) {
        file.putLong(at, PACES.indexOf(pace)).putLong(at + LEAP, leap);
        WORD.setVolatile(file, at + SINCE, since);
    }

    private Known known() {
        var now = known;
        for (long edition = edition(); edition != now.edition(); edition = edition()) {
            now = read(edition);
            if (edition() == edition) { // otherwise the page may have been reused meanwhile
                known = now;
            }
        }
        return now;
    }

    private Known read(long edition) {
        int page = page(edition);
        var _ = (boolean) WORD.compareAndSet(file, page + SINCE, unbegun(edition), machine.nanos());
        var before = tempo(file, page + BEFORE, file.getLong(page + READING));
        var tempo = tempo(file, page, before.at(file.getLong(page + SINCE)));
        VarHandle.acquireFence();
        return new Known(edition, tempo);
    }

    private long edition() {
        return (long) WORD.getVolatile(file, EDITION);
    }

    private static Tempo tempo(ByteBuffer file, int at, long reading) {
        var pace = PACES.get(Math.floorMod(file.getLong(at), PACES.size()));
        return new Tempo(pace, file.getLong(at + LEAP), file.getLong(at + SINCE), reading);
    }

    private static int page(long edition) {
        return Long.BYTES + (int) (edition & 1) * PAGE;
    }

    /**
 * The marker for no start time. It differs per version, so a late reader cannot start a newer one.
 */
    private static long unbegun(long edition) {
        return Long.MIN_VALUE + edition;
    }
}
