package turtlelab.labctl.fault.kind;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Every kind of fault. */
public enum Kind {
    PARTITION(Effect.DROP, Measure.NONE, "A / B", "no link between the groups"),
    ISOLATE(Effect.DROP, Measure.NONE, "WHO", "no link to any other"),
    HALVES(Effect.DROP, Measure.NONE, "", "the leader is in the smaller half"),
    BRIDGE(Effect.DROP, Measure.NONE, "", "two halves, and one node in both"),
    RING(Effect.DROP, Measure.NONE, "", "each of five sees another majority"),
    FLAP(Effect.DROP, Measure.NONE, "WHO", "links are cut and whole in turn"),
    LOSS(Effect.DROP, Measure.SHARE, "WHO 20%", "packets are lost"),
    DELAY(Effect.RELAY, Measure.TIME, "WHO 100ms", "bytes come late"),
    BANDWIDTH(Effect.RELAY, Measure.RATE, "WHO 64k", "so many bytes a second"),
    RESET(Effect.RELAY, Measure.NONE, "WHO", "connections end again and again"),
    KILL(Effect.DEATH, Measure.NONE, "WHO", "SIGKILL"),
    POWER_LOSS(Effect.DEATH, Measure.NONE, "WHO", "SIGKILL; unsynced writes are lost"),
    RESTART(Effect.DEATH, Measure.NONE, "WHO", "SIGKILL, and a start at once"),
    PAUSE(Effect.STANDSTILL, Measure.NONE, "WHO", "SIGSTOP"),
    STARVE(Effect.STANDSTILL, Measure.SHARE, "WHO 90%", "paused for so much of the time"),
    DISK_FULL(Effect.SWITCH, Measure.NONE, "WHO", "every write fails"),
    DISK_SLOW(Effect.SWITCH, Measure.TIME, "WHO 200ms", "every sync takes longer"),
    DISK_ERROR(Effect.SWITCH, Measure.NONE, "WHO", "every sync fails"),
    WIPE(Effect.DAMAGE, Measure.NONE, "WHO", "killed; its data are gone"),
    FLIP_BYTE(Effect.DAMAGE, Measure.NONE, "WHO", "killed; a wrong byte in its log"),
    CUT_TAIL(Effect.DAMAGE, Measure.NONE, "WHO", "killed; the end of its log is lost"),
    CLOCK_OFFSET(Effect.SWITCH, Measure.OFFSET, "WHO +10m", "its wall clock is off"),
    CLOCK_JUMP(Effect.SWITCH, Measure.OFFSET, "WHO +1h", "its wall clock jumps to and fro"),
    CLOCK_DRIFT(Effect.SWITCH, Measure.DRIFT, "WHO +10%", "all its clocks run fast or slow"),
    DNS_WRONG(Effect.NAMES, Measure.NONE, "", "names lead where nobody is"),
    DNS_SLOW(Effect.NAMES, Measure.TIME, "2s", "answers come late"),
    DNS_MISSING(Effect.NAMES, Measure.NONE, "", "no answers come");

    /** By what it is done. */
    public enum Effect {
        /** By a firewall, else by the relay. */
        DROP,
        RELAY,
        DEATH,
        STANDSTILL,
        /** By turtled's own socket. */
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

    /** How it is written, with the amount that it has where none is said. */
    public String usage() {
        return (label() + " " + usage).strip();
    }

    String usualAmount() {
        return measure == Measure.NONE ? "" : usage.replace("WHO ", "");
    }

    public String meaning() {
        return meaning;
    }

    boolean needsNodes() {
        return this == PARTITION || usage.startsWith("WHO");
    }

    public boolean isOfLinks() {
        return effect == Effect.DROP || effect == Effect.RELAY;
    }

    boolean hasRhythm() {
        return this == FLAP || this == RESET || this == CLOCK_JUMP;
    }

    /** Whether somebody has to keep it up. */
    public boolean needsWarden() {
        return isOfLinks() || effect == Effect.SWITCH || this == STARVE;
    }

    /** Whether its nodes' daemons end by it, at once or at their next write. */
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
