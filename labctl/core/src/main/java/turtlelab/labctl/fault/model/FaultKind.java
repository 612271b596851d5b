package turtlelab.labctl.fault.model;

import static turtlelab.labctl.fault.model.FaultDefinition.clientOutage;
import static turtlelab.labctl.fault.model.FaultDefinition.define;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.labctl.fault.action.FaultAction;
import turtlelab.labctl.fault.action.FaultActions;
import turtlelab.labctl.fault.model.FaultDefinition.Trait;
import turtlelab.labctl.fault.relay.LinkFaults;

/** The kinds of fault, each with all that defines it. Files store a constant's name. */
public enum FaultKind {
    PARTITION(define(Effect.DROP, "A / B", "no link between the groups")),
    ISOLATE(define(Effect.DROP, "NODES", "no link to any other node")),
    HALVES(define(Effect.DROP, "", "the leader is in the smaller half")),
    BRIDGE(define(Effect.DROP, "", "two halves, and one node in both")),
    RING(define(Effect.DROP, "", "every node reaches a different majority")),
    FLAP(define(Effect.DROP, "NODES", "links go down and up in turn").with(Trait.PERIODIC)),
    LOSS(define(Effect.DROP, "NODES 20%", "packets are lost")
            .in(FaultUnit.SHARE)
            .onLinks(it -> LinkFaults.lossy(it.amount()))),
    DELAY(define(Effect.RELAY, "NODES 100ms", "added latency")
            .in(FaultUnit.TIME)
            .alsoCalled("latency")
            .needing(FaultRequirement.RELAY_OR_NETEM)
            .onLinks(it -> LinkFaults.slow(it.time(), it.jitter()))),
    BANDWIDTH(define(Effect.RELAY, "NODES 64k", "limit in bytes per second")
            .in(FaultUnit.RATE)
            .onLinks(it -> LinkFaults.throttled(it.amount()))),
    RESET(define(Effect.RELAY, "NODES", "connections are reset repeatedly")
            .alsoCalled("reset-peer")
            .with(Trait.PERIODIC)
            .onLinks(_ -> LinkFaults.NONE)),
    KILL(define(Effect.TERMINATE, "NODES", "SIGKILL").with(Trait.ENDS_AT_START).injectedBy(FaultActions.KILL)),
    POWER_LOSS(define(Effect.TERMINATE, "NODES", "SIGKILL; unsynced writes are lost")
            .with(Trait.ENDS_AT_START, Trait.IRREVERSIBLE)
            .needing(FaultRequirement.TURTLED_OR_VAGRANT)
            .injectedBy(FaultActions.CUT_POWER)),
    RESTART(define(Effect.TERMINATE, "NODES", "SIGKILL and immediate restart")
            .with(Trait.INSTANT)
            .injectedBy(FaultActions.KILL)),
    PAUSE(define(Effect.SUSPEND, "NODES", "SIGSTOP").injectedBy(FaultActions.PAUSE)),
    STARVE(define(Effect.SUSPEND, "NODES 90%", "CPU throttled by this share")
            .in(FaultUnit.SHARE)
            .labelled("cpu-throttle")
            .with(Trait.MAINTAINED)),
    MEMORY_LIMIT(define(Effect.LIMIT, "NODES 200M", "it gets no more memory than this")
            .in(FaultUnit.SIZE)
            .with(Trait.FATAL, Trait.MAINTAINED)
            .injectedBy(FaultActions.CHECK_STARTED_BY_LAB)),
    DISK_FULL(define(Effect.DISK_OR_CLOCK, "NODES", "every write fails")
            .needing(FaultRequirement.TURTLED_OR_STRACE)
            .injectedBy(FaultActions.CHECK_TRACEABLE)
            .with(Trait.FATAL)
            .onNodes(_ -> NodeFaults.FULL_DISK)),
    DISK_SLOW(define(Effect.DISK_OR_CLOCK, "NODES 200ms", "every sync takes longer")
            .needing(FaultRequirement.TURTLED_OR_STRACE)
            .injectedBy(FaultActions.CHECK_TRACEABLE)
            .in(FaultUnit.TIME)
            .onNodes(it -> NodeFaults.ofSlowDisk((long) it))),
    DISK_ERROR(define(Effect.DISK_OR_CLOCK, "NODES", "every sync fails")
            .needing(FaultRequirement.TURTLED_OR_STRACE)
            .injectedBy(FaultActions.CHECK_TRACEABLE)
            .with(Trait.FATAL)
            .onNodes(_ -> NodeFaults.FAILING_DISK)),
    WIPE(define(Effect.DAMAGE, "NODES", "killed; its data is deleted")
            .with(Trait.ENDS_AT_START)
            .injectedBy(FaultActions.WIPE)),
    FLIP_BYTE(define(Effect.DAMAGE, "NODES", "killed; one WAL byte is corrupted")
            .labelled("corrupt-wal")
            .needing(FaultRequirement.LOCAL_FILES)
            .injectedBy(FaultActions.CORRUPT_WAL)),
    CUT_TAIL(define(Effect.DAMAGE, "NODES", "killed; its WAL tail is lost")
            .labelled("truncate-wal")
            .needing(FaultRequirement.LOCAL_FILES)
            .injectedBy(FaultActions.TRUNCATE_WAL)),
    REMOVE_MEMBER(define(Effect.DAMAGE, "NODES", "removed while it runs; rejoins as new")
            .injectedBy(FaultActions.REMOVE_MEMBER)),
    MOVE_LEADER(define(Effect.API, "", "the leader hands over to another voter")
            .with(Trait.INSTANT)
            .injectedBy(FaultActions.MOVE_LEADER)),
    CLOCK_OFFSET(define(Effect.DISK_OR_CLOCK, "NODES +10m", "its wall clock is off")
            .in(FaultUnit.OFFSET)
            .onNodes(it -> NodeFaults.ofClockOffset((long) it))),
    CLOCK_JUMP(define(Effect.DISK_OR_CLOCK, "NODES +1h", "its wall clock keeps jumping")
            .in(FaultUnit.OFFSET)
            .labelled("clock-strobe")
            .with(Trait.PERIODIC)
            .onNodes(it -> NodeFaults.ofClockOffset((long) it))),
    CLOCK_DRIFT(define(Effect.DISK_OR_CLOCK, "NODES +10%", "all its clocks run fast or slow")
            .in(FaultUnit.DRIFT)
            .onNodes(it -> NodeFaults.ofClockRate(1 + it))),
    DNS_WRONG(define(Effect.DNS, "", "names resolve to a dead address")),
    DNS_SLOW(define(Effect.DNS, "2s", "responses are delayed").in(FaultUnit.TIME)),
    DNS_MISSING(define(Effect.DNS, "", "queries are dropped")),
    EXPIRE_LEASES(clientOutage(OutageKind.EXPIRE_LEASES, "cut off until its leases have expired")
            .with(Trait.INSTANT)),
    BREAK_WATCHES(clientOutage(OutageKind.BREAK_WATCHES, "loses its connections while keys change")
            .with(Trait.INSTANT)),
    COMPACT_WATCHES(clientOutage(OutageKind.COMPACT_WATCHES, "the same, and the history is compacted")
            .with(Trait.INSTANT, Trait.IRREVERSIBLE)),
    ISOLATE_MEMBER(clientOutage(OutageKind.ISOLATE_MEMBER, "the member that serves it is isolated")
            .needing(FaultRequirement.FIREWALL_OR_RELAY)),
    SILENCE(clientOutage(OutageKind.SILENCE, "its open connections carry nothing")
            .onLinks(_ -> LinkFaults.NONE)),
    LOSE_RESPONSE(clientOutage(OutageKind.LOSE_RESPONSE, "its next write gets no response")
            .with(Trait.INSTANT)
            .onLinks(_ -> LinkFaults.NONE)),
    INVALIDATE_TOKEN(clientOutage(OutageKind.INVALIDATE_TOKEN, "its auth token is refused")
            .with(Trait.INSTANT, Trait.IRREVERSIBLE)),
    BREAK_TWICE(clientOutage(OutageKind.BREAK_WATCHES_TWICE, "its watches break again as they resume")
            .with(Trait.INSTANT)
            .onLinks(_ -> LinkFaults.NONE));

    /** The mechanism that implements a fault. */
    public enum Effect {
        /** By a firewall, else by the relay. */
        DROP,
        RELAY,
        TERMINATE,
        SUSPEND,
        /** By a resource limit of the process. */
        LIMIT,
        /** By turtled's lab control socket, or for etcd's disk by strace. */
        DISK_OR_CLOCK,
        DAMAGE,
        /** By a request to the cluster. */
        API,
        /** By the lab's name server. */
        DNS
    }

    private final FaultDefinition definition;

    FaultKind(FaultDefinition definition) {
        this.definition = definition;
    }

    public Effect effect() {
        return definition.effect;
    }

    FaultUnit unit() {
        return definition.unit;
    }

    /** The syntax, including the default amount. */
    public String usage() {
        return (label() + " " + definition.usage).strip();
    }

    String defaultAmount() {
        return unit() == FaultUnit.NONE ? "" : definition.usage.replace("NODES ", "");
    }

    public String description() {
        return definition.description;
    }

    public FaultRequirement requirement() {
        return definition.requirement;
    }

    public FaultAction action() {
        return definition.action;
    }

    LinkFaults linkFaults(Fault.Intensity intensity) {
        return definition.onLinks.apply(intensity);
    }

    NodeFaults nodeFaults(double amount) {
        return definition.onNodes.apply(amount);
    }

    boolean needsNodes() {
        return this == PARTITION || definition.usage.startsWith("NODES");
    }

    /** Whether it is an outage of one named client, whose injection lasts until the client has met it. */
    public boolean isClientOutage() {
        return outage().isPresent();
    }

    public Optional<OutageKind> outage() {
        return definition.outage;
    }

    public boolean isLinkFault() {
        return effect() == Effect.DROP || effect() == Effect.RELAY;
    }

    /** Whether it slows down or fails the disk of a running node. */
    public boolean isDiskFault() {
        return requirement() == FaultRequirement.TURTLED_OR_STRACE;
    }

    boolean isPeriodic() {
        return has(Trait.PERIODIC);
    }

    /** Whether it is over as soon as it is injected. */
    public boolean isInstant() {
        return has(Trait.INSTANT);
    }

    /** Whether it is over once the user has started its nodes. */
    public boolean endsAtStart() {
        return has(Trait.ENDS_AT_START);
    }

    /** Whether it destroys data that healing does not bring back. */
    public boolean isIrreversible() {
        return effect() == Effect.DAMAGE || has(Trait.IRREVERSIBLE);
    }

    /** Whether the fault daemon has to maintain it. */
    public boolean needsDaemon() {
        return isLinkFault() || effect() == Effect.DISK_OR_CLOCK || has(Trait.MAINTAINED);
    }

    /** Whether it terminates its nodes' daemons, at once or at their next write. */
    public boolean isFatal() {
        return effect() == Effect.TERMINATE || effect() == Effect.DAMAGE || has(Trait.FATAL);
    }

    private boolean has(Trait trait) {
        return definition.traits.contains(trait);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The name in help and manual. {@link #toString} is the name in JSON, and is accepted too. */
    public String label() {
        return definition.label.orElse(toString());
    }

    /** The kind with this name or alias; throws {@link InvalidFaultException} if there is none. */
    public static FaultKind parse(String name) {
        for (var kind : values()) {
            if (kind.toString().equalsIgnoreCase(name)
                    || kind.definition.alias.filter(name::equalsIgnoreCase).isPresent()) {
                return kind;
            }
        }
        var labels = Stream.of(values()).map(FaultKind::label).toList();
        return values()[labels.indexOf(InvalidFaultException.oneOf("fault", name, labels))];
    }
}
