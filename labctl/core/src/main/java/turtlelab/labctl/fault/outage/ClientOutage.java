package turtlelab.labctl.fault.outage;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** One kind of outage of a named client: what it needs, and how it is injected. An instance has no state. */
sealed interface ClientOutage
        permits BreakOutage,
                CompactionOutage,
                DoubleBreakOutage,
                LeaseOutage,
                MemberOutage,
                ResponseOutage,
                SilenceOutage,
                TokenOutage {
    static ClientOutage of(OutageKind kind) {
        return switch (kind) {
            case EXPIRE_LEASES -> new LeaseOutage();
            case BREAK_WATCHES -> new BreakOutage();
            case BREAK_WATCHES_TWICE -> new DoubleBreakOutage();
            case COMPACT_WATCHES -> new CompactionOutage();
            case ISOLATE_MEMBER -> new MemberOutage();
            case SILENCE -> new SilenceOutage();
            case LOSE_RESPONSE -> new ResponseOutage();
            case INVALIDATE_TOKEN -> new TokenOutage();
        };
    }

    /** Whether it has to read the client's requests, which TLS hides. */
    boolean needsTraffic();

    /** The events which show that a client uses the feature of etcd that this outage is about. */
    List<Kind> signs();

    /** What the client lacks for the outage to begin now, as a clause; empty if it lacks nothing. */
    Optional<String> findLack(ClientState client);

    /**
     * Injects the outage into a client that lacks nothing, and returns its fault once the client has met it.
     *
     * @throws OutageNotMetException if the client does not meet it
     */
    Fault inject(OutageContext context) throws InterruptedException;

    static Optional<String> lackIf(boolean lacks, String clause) {
        return lacks ? Optional.of(clause) : Optional.empty();
    }
}
