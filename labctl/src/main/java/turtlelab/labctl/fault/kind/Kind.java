package turtlelab.labctl.fault.kind;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The kinds of fault.
 */
public enum Kind {
    PARTITION(Effect.DROP, Measure.NONE, "A / B", "no link between the groups"),
    ISOLATE(Effect.DROP, Measure.NONE, "NODES", "no link to any other"),
    HALVES(Effect.DROP, Measure.NONE, "", "the leader is in the smaller half"),
    BRIDGE(Effect.DROP, Measure.NONE, "", "two halves, and one node in both"),
    RING(Effect.DROP, Measure.NONE, "", "each of five sees another majority"),
    FLAP(Effect.DROP, Measure.NONE, "NODES", "links go down and up in turn"),
    LOSS(Effect.DROP, Measure.SHARE, "NODES 20%", "packets are lost"),
    DELAY(Effect.RELAY, Measure.TIME, "NODES 100ms", "added latency"),
    BANDWIDTH(Effect.RELAY, Measure.RATE, "NODES 64k", "limit in bytes per second"),
    RESET(Effect.RELAY, Measure.NONE, "NODES", "connections are reset repeatedly"),
    KILL(Effect.DEATH, Measure.NONE, "NODES", "SIGKILL"),
    POWER_LOSS(Effect.DEATH, Measure.NONE, "NODES", "SIGKILL; unsynced writes are lost"),
    RESTART(Effect.DEATH, Measure.NONE, "NODES", "SIGKILL and immediate restart"),
    PAUSE(Effect.STANDSTILL, Measure.NONE, "NODES", "SIGSTOP"),
    STARVE(Effect.STANDSTILL, Measure.SHARE, "NODES 90%", "CPU throttled by this share"),
    DISK_FULL(Effect.SWITCH, Measure.NONE, "NODES", "every write fails"),
    DISK_SLOW(Effect.SWITCH, Measure.TIME, "NODES 200ms", "every sync takes longer"),
    DISK_ERROR(Effect.SWITCH, Measure.NONE, "NODES", "every sync fails"),
    WIPE(Effect.DAMAGE, Measure.NONE, "NODES", "killed; its data is deleted"),
    FLIP_BYTE(Effect.DAMAGE, Measure.NONE, "NODES", "killed; one WAL byte is corrupted"),
    CUT_TAIL(Effect.DAMAGE, Measure.NONE, "NODES", "killed; its WAL tail is lost"),
    CLOCK_OFFSET(Effect.SWITCH, Measure.OFFSET, "NODES +10m", "its wall clock is off"),
    CLOCK_JUMP(Effect.SWITCH, Measure.OFFSET, "NODES +1h", "its wall clock keeps jumping"),
    CLOCK_DRIFT(Effect.SWITCH, Measure.DRIFT, "NODES +10%", "all its clocks run fast or slow"),
    DNS_WRONG(Effect.NAMES, Measure.NONE, "", "names resolve to a dead address"),
    DNS_SLOW(Effect.NAMES, Measure.TIME, "2s", "responses are delayed"),
    DNS_MISSING(Effect.NAMES, Measure.NONE, "", "queries are dropped");

    /**
 * The mechanism that implements a fault.
 */
    public enum Effect {
        /** By a firewall, else by the relay. */
        DROP,
        RELAY,
        DEATH,
        STANDSTILL,
        /**
 * By turtled's lab control socket.
 */
        SWITCH,
        DAMAGE,
        /** By the lab's name server. */
        NAMES
    }

    private final Effect effect;
    private final Measure measure;
    private final String usage;
    private final String meaning;

    Kind(Effect effect, Measure measure, String usage, String meaning) {
        this.effect = effect;
        this.measure = measure;
        this.usage = usage;
        this.meaning = meaning;
    }

    public Effect effect() {
        return effect;
    }

    Measure measure() {
        return measure;
    }

    /**
 * The syntax, including the default amount.
 */
    public String usage() {
        return (label() + " " + usage).strip();
    }

    String usualAmount() {
        return measure == Measure.NONE ? "" : usage.replace("NODES ", "");
    }

    public String meaning() {
        return meaning;
    }

    boolean needsNodes() {
        return this == PARTITION || usage.startsWith("NODES");
    }

    public boolean isOfLinks() {
        return effect == Effect.DROP || effect == Effect.RELAY;
    }

    boolean hasRhythm() {
        return this == FLAP || this == RESET || this == CLOCK_JUMP;
    }

    /**
 * Whether the fault daemon has to maintain it.
 */
    public boolean needsWarden() {
        return isOfLinks() || effect == Effect.SWITCH || this == STARVE;
    }

    /**
 * Whether it terminates its nodes' daemons, at once or at their next write.
 */
    public boolean isDeadly() {
        return effect == Effect.DEATH
                || effect == Effect.DAMAGE
                || this == DISK_FULL
                || this == DISK_ERROR;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The name in help and manual. {@link #toString} is the name in JSON, and is accepted too. */
    public String label() {
        return switch (this) {
            case FLIP_BYTE -> "corrupt-wal";
            case CUT_TAIL -> "truncate-wal";
            case STARVE -> "cpu-throttle";
            case CLOCK_JUMP -> "clock-strobe";
            default -> toString();
        };
    }

    /** The kind with this name or alias; throws {@link Misspoken} if there is none. */
    public static Kind parse(String name) {
        var aliases = new HashMap<>(Map.of("latency", DELAY, "reset-peer", RESET)); // Toxiproxy's
        Stream.of(values()).forEach(it -> aliases.put(it.toString(), it));
        var kind = aliases.get(name.toLowerCase(Locale.ROOT));
        var labels = Stream.of(values()).map(Kind::label).toList();
        return kind != null
                ? kind
                : values()[labels.indexOf(Misspoken.oneOf("fault", name, labels))];
    }
}
