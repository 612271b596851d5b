package turtlelab.labctl.fault.traffic;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import turtlelab.common.client.Login;
import turtlelab.common.text.Printable;

/**
 * Something that a client has asked or received. Its size is bounded, and it has no password or token.
 *
 * @param text the event for a reader; programs use the other fields
 * @param keys the first few ranges that it is about
 * @param revisions those that a read or a watch's events have told the client, or from which a new watch reports
 */
public record TrafficEvent(
        Kind kind,
        String text,
        List<KeyRange> keys,
        Revisions revisions,
        Lease lease,
        Set<Flag> flags,
        WriteDigest write) {
    private static final int MAX_TEXT = 300;
    private static final int MAX_KEY = 80;
    private static final int MAX_VALUE = 32;
    private static final int MAX_RANGES = 4;

    /** What has happened. */
    public enum Kind {
        /** The client has opened or closed a connection. */
        CONNECTION,
        CONNECTION_LOST,
        CONNECTION_SILENCED,
        /** Traffic was passed on without being read, so the client may know more than its events show. */
        UNDECODED,
        READ,
        SERIALIZABLE_READ,
        WRITE,
        OTHER_CALL,
        FAILED,
        RESPONSE_LOST,
        LOGIN,
        TOKEN_REFUSED,
        WATCH_CREATED,
        WATCH_EVENTS,
        /** The client has ended a watch itself. */
        WATCH_CLOSED,
        WATCH_BROKEN,
        WATCH_COMPACTED,
        LEASE_GRANTED,
        LEASE_RENEWED,
        LEASE_REVOKED,
        /** A keepalive was answered for a lease that does not exist. */
        LEASE_NOT_FOUND
    }

    /** What limits the meaning of an event. */
    public enum Flag {
        /** It belongs to the v2 API, whose keys are not those of v3. */
        V2,
        /** Its watch filters out puts. */
        NO_PUTS,
        /** Its watch filters out deletions. */
        NO_DELETES,
        /** It is a read that has returned only a number. */
        COUNT_ONLY,
        /** It is a transaction with further keys, which are not recorded. */
        MORE_KEYS,
        /** It is a delete that found no key. */
        NO_EFFECT
    }

    /** A range of revisions with both its ends. */
    public record Revisions(long first, long last) {
        public static final Revisions NONE = new Revisions(0, 0);

        public boolean contains(long revision) {
            return first <= revision && revision <= last;
        }

        public String describe() {
            return first == last ? "revision " + first : "revisions %d to %d".formatted(first, last);
        }
    }

    /** A lease with its TTL in seconds, which is 0 if the event does not tell it. */
    public record Lease(long id, long ttl) {
        public static final Lease NONE = new Lease(0, 0);

        /** Names a lease by its ID as etcdctl prints it. */
        public static String describe(long id) {
            return "lease %016x".formatted(id);
        }
    }

    public TrafficEvent {
        text = shorten(text, MAX_TEXT);
        keys = keys.stream().distinct().limit(MAX_RANGES).toList();
        flags = Set.copyOf(Objects.requireNonNullElse(flags, Set.of())); // the daemon of an earlier release has none
        write = Objects.requireNonNullElse(write, WriteDigest.NONE);
    }

    public static TrafficEvent of(Kind kind, String text, KeyRange... keys) {
        return new TrafficEvent(kind, text, List.of(keys), Revisions.NONE, Lease.NONE, Set.of(), WriteDigest.NONE);
    }

    /** This request with its result. */
    TrafficEvent withResult(Kind other, String result) {
        return new TrafficEvent(
                other, shorten(text, MAX_TEXT - MAX_KEY) + ": " + result, keys, revisions, lease, flags, write);
    }

    /** This request with an error, which is of the given kind unless it refuses the client's token. */
    TrafficEvent withError(Kind other, String error) {
        return withResult(Login.isTokenRefusal(error) ? Kind.TOKEN_REFUSED : other, error);
    }

    public TrafficEvent withRevisions(long first, long last) {
        return new TrafficEvent(kind, text, keys, new Revisions(first, last), lease, flags, write);
    }

    public TrafficEvent withLease(long id, long ttl) {
        return new TrafficEvent(kind, text, keys, revisions, new Lease(id, ttl), flags, write);
    }

    TrafficEvent withKeys(KeyRange range) {
        return new TrafficEvent(kind, text, List.of(range), revisions, lease, flags, write);
    }

    /** This event with these flags, in place of any others. */
    public TrafficEvent withFlags(Set<Flag> others) {
        return new TrafficEvent(kind, text, keys, revisions, lease, others, write);
    }

    public TrafficEvent withWrite(WriteDigest digest) {
        return new TrafficEvent(kind, text, keys, revisions, lease, flags, digest);
    }

    public boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /** Whether this key is in one of its ranges. */
    public boolean covers(String key) {
        return keys.stream().anyMatch(it -> it.contains(key));
    }

    /** The beginning of a value, in quotes. */
    public static String quoteValue(String value) {
        return '"' + shorten(value, MAX_VALUE) + '"';
    }

    public static String shortenKey(String key) {
        return shorten(key, MAX_KEY);
    }

    private static String shorten(String text, int most) {
        return Printable.line(text.length() <= most ? text : text.substring(0, most - 3) + "...");
    }
}
