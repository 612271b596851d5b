package turtlelab.labctl.dns.server;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;
import turtlelab.common.base.Clock;

/** The records of one domain, with their recent history. Thread-safe. */
public final class DnsZone {
    private static final Duration HISTORY_RETENTION = Duration.ofMinutes(10);
    private static final int MAX_RECORDS = 10_000;
    private static final long REFRESH_SECONDS = 60;
    private static final long RETRY_SECONDS = 10;
    private static final long EXPIRE_SECONDS = 3_600;

    private final Name origin;
    private final long ttlSeconds;
    private final Clock time;
    private final Deque<Version> versions = new ArrayDeque<>();

    /**
     * One version of the zone.
     *
     * @param sinceNanos when it took effect
     */
    private record Version(long sinceNanos, long serial, List<Record> records) {}

    /**
     * Creates a zone with only its SOA and NS records.
     *
     * @param ttlSeconds their TTL, and the negative-caching TTL
     */
    public DnsZone(Name origin, long ttlSeconds, Clock time) {
        this.origin = origin;
        this.ttlSeconds = ttlSeconds;
        this.time = time;
        versions.add(new Version(time.nanos(), 1, List.of()));
    }

    public Name origin() {
        return origin;
    }

    public long ttlSeconds() {
        return ttlSeconds;
    }

    /** The records as they were this long ago, including SOA and NS. */
    public synchronized List<Record> records(Duration ago) {
        var moment = time.nanos() - ago.toNanos();
        var version = versions.getFirst();
        for (var candidate : versions) {
            if (candidate.sinceNanos() - moment <= 0) {
                version = candidate;
            }
        }
        var all = new ArrayList<Record>(apexRecords(version.serial()));
        all.addAll(version.records());
        return all;
    }

    /** Adds records; existing ones only get the new TTL. */
    public synchronized void add(List<Record> added) {
        var records = new ArrayList<>(versions.getLast().records());
        for (var record : added) {
            records.removeIf(record::equals);
            records.add(record);
        }
        if (records.size() > MAX_RECORDS) {
            throw new IllegalArgumentException("a zone holds at most " + MAX_RECORDS);
        }
        addVersion(records);
    }

    /**
     * Removes the records equal to the pattern. A pattern without data matches all of its type, and
     * type ANY matches all of its name.
     */
    public synchronized void remove(Record pattern, boolean hasData) {
        var records = new ArrayList<>(versions.getLast().records());
        records.removeIf(record -> record.getName().equals(pattern.getName())
                && (pattern.getType() == Type.ANY || record.getType() == pattern.getType())
                && (!hasData || record.rdataToString().equalsIgnoreCase(pattern.rdataToString())));
        addVersion(records);
    }

    private void addVersion(List<Record> records) {
        if (records.equals(versions.getLast().records())) {
            return;
        }
        var now = time.nanos();
        versions.add(new Version(now, versions.getLast().serial() + 1, List.copyOf(records)));
        while (versions.size() > 2 && now - versions.getFirst().sinceNanos() > HISTORY_RETENTION.toNanos()) {
            versions.remove();
        }
    }

    public synchronized long serial() {
        return versions.getLast().serial();
    }

    private List<Record> apexRecords(long serial) {
        var server = Name.fromConstantString("ns." + origin);
        return List.of(
                new SOARecord(
                        origin,
                        DClass.IN,
                        ttlSeconds,
                        server,
                        Name.fromConstantString("hostmaster." + origin),
                        serial,
                        REFRESH_SECONDS,
                        RETRY_SECONDS,
                        EXPIRE_SECONDS,
                        ttlSeconds),
                new NSRecord(origin, DClass.IN, ttlSeconds, server));
    }
}
