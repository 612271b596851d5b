package turtlelab.labctl.fault.outage;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** What each outage needs of its client, as pure functions of the client's state. */
public final class OutageRequirements {
    private OutageRequirements() {}

    /** Whether the outage has to read the client's requests, which TLS hides. */
    static boolean needsTraffic(FaultKind outage) {
        return !Set.of(FaultKind.BREAK_WATCHES, FaultKind.COMPACT_WATCHES, FaultKind.SILENCE)
                .contains(outage);
    }

    /** Whether the client has ever used the feature of etcd that the outage is about. */
    public static boolean concerns(FaultKind outage, ClientState client, boolean isTls) {
        if (isTls && needsTraffic(outage)) {
            return false;
        }
        var signs = switch (outage) {
            case EXPIRE_LEASES -> List.of(Kind.LEASE_GRANTED, Kind.LEASE_RENEWED);
            case BREAK_WATCHES, COMPACT_WATCHES -> List.of(isTls ? Kind.CONNECTION : Kind.WATCH_CREATED);
            case LOSE_RESPONSE -> List.of(Kind.WRITE);
            case INVALIDATE_TOKEN -> List.of(Kind.LOGIN);
            default -> List.of(Kind.CONNECTION);
        };
        return signs.stream().anyMatch(it -> client.count(it) > 0);
    }

    /** What the client lacks for the outage to begin now, as a clause; empty if it lacks nothing. */
    static Optional<String> findLack(FaultKind outage, ClientState client, boolean isTls) {
        if (outage == FaultKind.SILENCE || isTls) {
            return lackIf(client.connections() == 0, "it has no open connection");
        }
        return switch (outage) {
            case EXPIRE_LEASES -> lackIf(client.leases().isEmpty(), "it has no lease");
            case BREAK_WATCHES -> lackIf(client.watches().isEmpty(), "it has no watch");
            case COMPACT_WATCHES ->
                lackIf(client.watches().stream().allMatch(ClientState.Watch::onV2), "it has no v3 watch");
            case ISOLATE_MEMBER -> lackIf(memberOf(client).isEmpty(), "no member has answered a request of it");
            case INVALIDATE_TOKEN -> lackIf(client.user().isEmpty(), "it has not logged in with a password");
            default -> Optional.empty();
        };
    }

    /** The node of the client's watch, or else of its latest request. */
    static String memberOf(ClientState client) {
        return client.watches().isEmpty()
                ? client.lastNode()
                : client.watches().getFirst().node();
    }

    private static Optional<String> lackIf(boolean lacks, String clause) {
        return lacks ? Optional.of(clause) : Optional.empty();
    }
}
