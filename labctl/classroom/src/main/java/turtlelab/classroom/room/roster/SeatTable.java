package turtlelab.classroom.room.roster;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.classroom.web.WebException;

/** The seats of a room, by number and by token. */
final class SeatTable {
    static final int MAX_SEATS = 200;

    private static final Duration MESSAGE_INTERVAL = Duration.ofMillis(500);

    /** A seat with its transient state. */
    static final class Seat {
        final SeatInbox inbox = new SeatInbox();
        final RoomRateLimiter messages = new RoomRateLimiter(2, MESSAGE_INTERVAL);
        final RoomRateLimiter listens = new RoomRateLimiter(2, MESSAGE_INTERVAL);
        SeatRecord entry;

        private Seat(SeatRecord entry) {
            this.entry = entry;
        }
    }

    private final TreeMap<Integer, Seat> byNumber = new TreeMap<>();

    /** Tokens are compared by digest, so timing reveals nothing about them. */
    static String digest(String token) {
        try {
            var bytes = token.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    void add(SeatRecord entry) {
        byNumber.put(entry.seat(), new Seat(entry));
    }

    /**
     * Returns the preferred number if it is free, else the next. A full room evicts the oldest seat
     * that has left.
     */
    int allocate(int preferred) {
        int next = byNumber.isEmpty() ? 1 : byNumber.lastKey() + 1;
        if (byNumber.size() >= MAX_SEATS) {
            var oldest = entries().stream()
                    .filter(SeatRecord::hasLeft)
                    .min(Comparator.comparingLong(SeatRecord::heard))
                    .orElseThrow(SeatTable::full);
            byNumber.remove(oldest.seat());
        }
        boolean isFree = preferred > 0 && preferred <= MAX_SEATS && !byNumber.containsKey(preferred);
        return isFree ? preferred : next;
    }

    private static WebException full() {
        return new WebException(507, "all %d seats are taken: ask the trainer to dismiss one".formatted(MAX_SEATS));
    }

    Optional<Seat> withToken(String token) {
        var digest = digest(token);
        return byNumber.values().stream()
                .filter(it -> it.entry.digest().equals(digest))
                .findAny();
    }

    /** The seat of this number, for the trainer. */
    Seat taken(int number) {
        var seat = byNumber.get(number);
        if (seat == null || seat.entry.hasLeft()) {
            throw new WebException(404, "nobody has seat %d: see `labctl room show`".formatted(number));
        }
        return seat;
    }

    /** Those that have not left. */
    List<Seat> taken() {
        return byNumber.values().stream().filter(it -> !it.entry.hasLeft()).toList();
    }

    List<SeatRecord> entries() {
        return byNumber.values().stream().map(it -> it.entry).toList();
    }

    void evictIdleSince(long time) {
        byNumber.values().removeIf(it -> it.entry.heard() < time);
    }
}
