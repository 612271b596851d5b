package turtlelab.labctl.fault.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Duration;
import java.util.List;
import turtlelab.labctl.fault.relay.RelayLink;

/**
 * An injected fault of nodes or of links. Times are wall-clock milliseconds, which all processes
 * share.
 *
 * @param words a human-readable description
 * @param hidden whether it belongs to an incident and is omitted from listings
 * @param healError why healing failed or was deferred; otherwise empty
 * @param writtenPrefix the keys whose write is to lose its response; empty for any, and for other kinds
 */
public record Fault(
        int id,
        FaultKind kind,
        String words,
        List<String> nodes,
        List<RelayLink> links,
        Intensity dose,
        long since,
        long until,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hidden,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String healError,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String writtenPrefix) {

    public static final long FOREVER = Long.MAX_VALUE;

    /** The value of {@code until} once healing has begun. */
    private static final long HEALING = 0;

    /**
     * The strength and timing of a fault.
     *
     * @param amount in the unit of its kind's {@link FaultUnit}
     */
    public record Intensity(double amount, long jitterMillis, long everyMillis) {

        Duration time() {
            return Duration.ofMillis((long) amount);
        }

        Duration jitter() {
            return Duration.ofMillis(jitterMillis);
        }
    }

    /** Creates a visible fault. */
    public Fault(
            int id,
            FaultKind kind,
            String words,
            List<String> nodes,
            List<RelayLink> links,
            Intensity dose,
            long since,
            long until) {
        this(id, kind, words, nodes, links, dose, since, until, false, "", "");
    }

    /** Returns a hidden copy. */
    public Fault hide() {
        return new Fault(id, kind, words, nodes, links, dose, since, until, true, healError, writtenPrefix);
    }

    /** Whether it is a fault of this node, or of this node's links and no others. */
    public boolean targets(String node) {
        return nodes.contains(node) || (!links.isEmpty() && links.stream().allMatch(it -> it.touches(node)));
    }

    /**
     * Whether it may end this node's process. That lasts until healing begins, not until the fault
     * expires, since injecting can take longer than a short fault's duration.
     */
    public boolean mayTerminate(String node) {
        return kind.isFatal() && nodes.contains(node) && until != HEALING;
    }

    public boolean isExpiredAt(long now) {
        return now >= until;
    }

    /** Whether its healing has begun. */
    public boolean hasHealingBegun() {
        return until == HEALING;
    }

    /** Returns a copy that is expired regardless of the clock. */
    public Fault expired() {
        return new Fault(id, kind, words, nodes, links, dose, since, HEALING, hidden, "", writtenPrefix);
    }

    /** Returns a copy that records a failed or deferred heal. */
    public Fault withHealError(String error) {
        return new Fault(id, kind, words, nodes, links, dose, since, HEALING, hidden, error, writtenPrefix);
    }

    public boolean hasHealError() {
        return !healError.isEmpty();
    }

    /** Whether it has expired and healing has not been attempted. */
    public boolean isDueAt(long now) {
        return isExpiredAt(now) && !hasHealError();
    }

    /** The same timed fault, with its duration counted from this moment. */
    public Fault startingAt(long now) {
        return new Fault(
                id, kind, words, nodes, links, dose, now, now + until - since, hidden, healError, writtenPrefix);
    }

    /** Returns a copy that expires at this time. */
    public Fault endingAt(long time) {
        return new Fault(id, kind, words, nodes, links, dose, since, time, hidden, healError, writtenPrefix);
    }

    /** This isolation of a member as an outage of its client, which is listed in place of a node. */
    public Fault asOutageOf(String client, String member) {
        var outage = FaultKind.ISOLATE_MEMBER;
        var text = "%s %s (%s)".formatted(outage.label(), client, member);
        return new Fault(
                id, outage, text, List.of(client), links, dose, since, until, hidden, healError, writtenPrefix);
    }

    /** Returns a copy that waits for a write to keys with this prefix. */
    public Fault writingTo(String prefix) {
        return new Fault(id, kind, words, nodes, links, dose, since, until, hidden, healError, prefix);
    }

    /** The number of whole periods since a periodic fault began. */
    public long phase(long now) {
        return (now - since) / dose.everyMillis();
    }

    public boolean touches(String node) {
        return nodes.contains(node) || links.stream().anyMatch(it -> it.touches(node));
    }

    /** The remaining time, in human-readable form. */
    public String remaining(long now) {
        if (hasHealError()) {
            return "not healed: " + healError.lines().findFirst().orElseThrow();
        }
        if (until == FOREVER && kind.isInstant() && kind.isClientOutage()) {
            return "until the client has met it";
        }
        if (until == FOREVER) {
            return kind.isInstant() ? "at once" : "until healed";
        }
        return isExpiredAt(now) ? "being healed" : "for %d s".formatted(Math.ceilDiv(until - now, 1000));
    }

    /** A line with its number, its words and the remaining time. */
    public String describe(long now) {
        return "fault %d: %s, %s".formatted(id, words, remaining(now));
    }
}
