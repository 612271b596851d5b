package turtlelab.labctl.fault.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The latest events of all named clients, for readers that poll. Not thread-safe. */
public final class TrafficLog {
    private static final int MAX_CHARACTERS = 8 << 20;

    /** Keeps a page within one line of the control socket, even if JSON escapes every character. */
    private static final int MAX_PAGE_CHARACTERS = 150_000;

    private static final int ENTRY_CHARACTERS = 300;

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final LongSupplier clock;
    private long lastNumber;
    private long lastDiscarded;
    private int characters;

    /** An event between a client and a node, with its wall-clock time. */
    public record Entry(long number, long millis, String client, String node, TrafficEvent event) {}

    /**
     * The next entries for a reader.
     *
     * @param discardedUntil the number of the latest entry that the log has dropped; 0 for none
     * @param latest the number of the log's latest entry
     */
    public record Page(List<Entry> entries, long discardedUntil, long latest) {}

    /** Numbers begin at the time in microseconds, so that they still grow after a restart of the fault daemon. */
    TrafficLog(LongSupplier clock) {
        this.clock = clock;
        lastNumber = clock.getAsLong() * 1000;
    }

    void add(String client, String node, TrafficEvent event) {
        var entry = new Entry(++lastNumber, clock.getAsLong(), client, node, event);
        entries.put(entry.number(), entry);
        characters += sizeOf(entry);
        while (characters > MAX_CHARACTERS) {
            var oldest = Objects.requireNonNull(entries.pollFirstEntry()).getValue();
            characters -= sizeOf(oldest);
            lastDiscarded = oldest.number();
        }
    }

    Page readAfter(long number) {
        var page = new ArrayList<Entry>();
        int size = 0;
        for (var entry : entries.tailMap(number, false).values()) {
            size += sizeOf(entry);
            if (size > MAX_PAGE_CHARACTERS) {
                break;
            }
            page.add(entry);
        }
        return new Page(page, lastDiscarded, lastNumber);
    }

    private static int sizeOf(Entry entry) {
        return ENTRY_CHARACTERS
                + entry.event().text().length()
                + entry.event().keys().stream()
                        .mapToInt(it -> it.key().length() + it.end().length())
                        .sum();
    }
}
