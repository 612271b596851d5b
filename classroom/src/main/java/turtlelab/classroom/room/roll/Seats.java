package turtlelab.classroom.room.roll;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.classroom.web.Refusal;

/** The seats of a room, by number and by token. */
final class Seats {
    static final int MOST = 200;

    private static final Duration BETWEEN_MESSAGES = Duration.ofMillis(500);

    /**
 * A seat with its transient state.
 */
    static final class Seat {
        final Inbox inbox = new Inbox();
        final Allowance messages = new Allowance(2, BETWEEN_MESSAGES);
        final Allowance listens = new Allowance(2, BETWEEN_MESSAGES);
        Entry entry;

        private Seat(Entry entry) {
            this.entry = entry;
        }
    }

    private final TreeMap<Integer, Seat> byNumber = new TreeMap<>();

    /**
 * Tokens are compared by digest, so timing reveals nothing about them.
 */
    static String digest(String token) {
        try {
            var bytes = token.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    void add(Entry entry) {
        byNumber.put(entry.seat(), new Seat(entry));
    }

    /**
 * Returns the next seat number. A full room evicts the oldest seat that has left.
 */
    int makeRoom() {
        int next = byNumber.isEmpty() ? 1 : byNumber.lastKey() + 1;
        if (byNumber.size() >= MOST) {
            var oldest =
                    entries().stream()
                            .filter(Entry::hasLeft)
                            .min(Comparator.comparingLong(Entry::heard))
                            .orElseThrow(Seats::full);
            byNumber.remove(oldest.seat());
        }
        return next;
    }

    private static Refusal full() {
        return new Refusal(
                507, "all %d seats are taken: ask the teacher to dismiss one".formatted(MOST));
    }

    Optional<Seat> withToken(String token) {
        var digest = digest(token);
        return byNumber.values().stream().filter(it -> it.entry.digest().equals(digest)).findAny();
    }

    /** The seat of this number, for the teacher. */
    Seat taken(int number) {
        var seat = byNumber.get(number);
        if (seat == null || seat.entry.hasLeft()) {
            throw new Refusal(404, "nobody has seat %d: see `labctl room show`".formatted(number));
        }
        return seat;
    }

    /** Those that have not left. */
    List<Seat> taken() {
        return byNumber.values().stream().filter(it -> !it.entry.hasLeft()).toList();
    }

    List<Entry> entries() {
        return byNumber.values().stream().map(it -> it.entry).toList();
    }

    void forgetUnheardSince(long time) {
        byNumber.values().removeIf(it -> it.entry.heard() < time);
    }
}
