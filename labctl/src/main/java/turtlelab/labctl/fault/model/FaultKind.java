package turtlelab.labctl.fault.model;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The kinds of fault. */
public enum FaultKind {
    PARTITION(Effect.DROP, FaultUnit.NONE, "A / B", "no link between the groups"),
    ISOLATE(Effect.DROP, FaultUnit.NONE, "NODES", "no link to any other"),
    HALVES(Effect.DROP, FaultUnit.NONE, "", "the leader is in the smaller half"),
    BRIDGE(Effect.DROP, FaultUnit.NONE, "", "two halves, and one node in both"),
    RING(Effect.DROP, FaultUnit.NONE, "", "each of five sees another majority"),
    FLAP(Effect.DROP, FaultUnit.NONE, "NODES", "links go down and up in turn"),
    LOSS(Effect.DROP, FaultUnit.SHARE, "NODES 20%", "packets are lost"),
    DELAY(Effect.RELAY, FaultUnit.TIME, "NODES 100ms", "added latency"),
    BANDWIDTH(Effect.RELAY, FaultUnit.RATE, "NODES 64k", "limit in bytes per second"),
    RESET(Effect.RELAY, FaultUnit.NONE, "NODES", "connections are reset repeatedly"),
    KILL(Effect.TERMINATE, FaultUnit.NONE, "NODES", "SIGKILL"),
    POWER_LOSS(Effect.TERMINATE, FaultUnit.NONE, "NODES", "SIGKILL; unsynced writes are lost"),
    RESTART(Effect.TERMINATE, FaultUnit.NONE, "NODES", "SIGKILL and immediate restart"),
    PAUSE(Effect.SUSPEND, FaultUnit.NONE, "NODES", "SIGSTOP"),
    STARVE(Effect.SUSPEND, FaultUnit.SHARE, "NODES 90%", "CPU throttled by this share"),
    DISK_FULL(Effect.CONTROL_SOCKET, FaultUnit.NONE, "NODES", "every write fails"),
    DISK_SLOW(Effect.CONTROL_SOCKET, FaultUnit.TIME, "NODES 200ms", "every sync takes longer"),
    DISK_ERROR(Effect.CONTROL_SOCKET, FaultUnit.NONE, "NODES", "every sync fails"),
    WIPE(Effect.DAMAGE, FaultUnit.NONE, "NODES", "killed; its data is deleted"),
    FLIP_BYTE(Effect.DAMAGE, FaultUnit.NONE, "NODES", "killed; one WAL byte is corrupted"),
    CUT_TAIL(Effect.DAMAGE, FaultUnit.NONE, "NODES", "killed; its WAL tail is lost"),
    REMOVE_MEMBER(Effect.DAMAGE, FaultUnit.NONE, "NODES", "removed while it runs; rejoins as new"),
    MOVE_LEADER(Effect.API, FaultUnit.NONE, "", "the leader hands over to another voter"),
    CLOCK_OFFSET(Effect.CONTROL_SOCKET, FaultUnit.OFFSET, "NODES +10m", "its wall clock is off"),
    CLOCK_JUMP(
            Effect.CONTROL_SOCKET, FaultUnit.OFFSET, "NODES +1h", "its wall clock keeps jumping"),
    CLOCK_DRIFT(
            Effect.CONTROL_SOCKET,
            FaultUnit.DRIFT,
            "NODES +10%",
            "all its clocks run fast or slow"),
    DNS_WRONG(Effect.DNS, FaultUnit.NONE, "", "names resolve to a dead address"),
    DNS_SLOW(Effect.DNS, FaultUnit.TIME, "2s", "responses are delayed"),
    DNS_MISSING(Effect.DNS, FaultUnit.NONE, "", "queries are dropped");

    /** The mechanism that implements a fault. */
    public enum Effect {
        /** By a firewall, else by the relay. */
        DROP,
        RELAY,
        TERMINATE,
        SUSPEND,
        /** By turtled's lab control socket. */
        CONTROL_SOCKET,
        DAMAGE,
        /** By a request to the cluster. */
        API,
        /** By the lab's name server. */
        DNS
    }

    private final Effect effect;
    private final FaultUnit unit;
    private final String usage;
    private final String description;

    FaultKind(Effect effect, FaultUnit unit, String usage, String description) {
        this.effect = effect;
        this.unit = unit;
        this.usage = usage;
        this.description = description;
    }

    public Effect effect() {
        return effect;
    }

    FaultUnit unit() {
        return unit;
    }

    /** The syntax, including the default amount. */
    public String usage() {
        return (label() + " " + usage).strip();
    }

    String defaultAmount() {
        return unit == FaultUnit.NONE ? "" : usage.replace("NODES ", "");
    }

    public String description() {
        return description;
    }

    boolean needsNodes() {
        return this == PARTITION || usage.startsWith("NODES");
    }

    public boolean isLinkFault() {
        return effect == Effect.DROP || effect == Effect.RELAY;
    }

    boolean isPeriodic() {
        return this == FLAP || this == RESET || this == CLOCK_JUMP;
    }

    /** Whether it is over as soon as it is injected. */
    public boolean isInstant() {
        return this == RESTART || this == MOVE_LEADER;
    }

    /** Whether the fault daemon has to maintain it. */
    public boolean needsDaemon() {
        return isLinkFault() || effect == Effect.CONTROL_SOCKET || this == STARVE;
    }

    /** Whether it terminates its nodes' daemons, at once or at their next write. */
    public boolean isFatal() {
        return effect == Effect.TERMINATE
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

    /** The kind with this name or alias; throws {@link InvalidFaultException} if there is none. */
    public static FaultKind parse(String name) {
        var aliases = new HashMap<>(Map.of("latency", DELAY, "reset-peer", RESET)); // Toxiproxy's
        Stream.of(values()).forEach(it -> aliases.put(it.toString(), it));
        var kind = aliases.get(name.toLowerCase(Locale.ROOT));
        var labels = Stream.of(values()).map(FaultKind::label).toList();
        return kind != null
                ? kind
                : values()[labels.indexOf(InvalidFaultException.oneOf("fault", name, labels))];
    }
}
