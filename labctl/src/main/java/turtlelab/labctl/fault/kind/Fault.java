package turtlelab.labctl.fault.kind;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import turtlelab.labctl.relay.Link;

/**
 * A fault that was struck. It is of nodes or of links. Times are milliseconds of the wall clock,
 * which all processes share.
 *
 * @param words what it is, for people
 * @param hidden whether it is the secret of an incident: no list shows it
 * @param healError why it has not been healed although that was due; else empty
 */
public record Fault(
        int id,
        Kind kind,
        String words,
        List<String> nodes,
        List<Link> links,
        Dose dose,
        long since,
        long until,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hidden,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                String healError) {

    public static final long FOR_EVER = Long.MAX_VALUE;

    /**
     * How much of it.
     *
     * @param amount in the unit of its kind's {@link Measure}
     */
    public record Dose(double amount, long jitterMillis, long everyMillis) {}

    /** One that everybody may see. */
    public Fault(
            int id,
            Kind kind,
            String words,
            List<String> nodes,
            List<Link> links,
            Dose dose,
            long since,
            long until) {
        this(id, kind, words, nodes, links, dose, since, until, false, "");
    }

    /** The same as a secret. */
    public Fault hide() {
        return new Fault(id, kind, words, nodes, links, dose, since, until, true, healError);
    }

    /** Whether it is a fault of this node, or of this node's links and no others. */
    public boolean centresOn(String node) {
        return nodes.contains(node)
                || (!links.isEmpty() && links.stream().allMatch(it -> it.touches(node)));
    }

    public boolean isOverAt(long now) {
        return now >= until;
    }

    /** The same, with its time up whatever a clock says. */
    public Fault over() {
        return new Fault(id, kind, words, nodes, links, dose, since, 0, hidden, "");
    }

    /** The same after an attempt to heal it has failed or had to be put off. */
    public Fault withHealError(String error) {
        return new Fault(id, kind, words, nodes, links, dose, since, 0, hidden, error);
    }

    public boolean hasHealError() {
        return !healError.isEmpty();
    }

    /** Whether its time is up and healing has not been attempted. */
    public boolean isDueAt(long now) {
        return isOverAt(now) && !hasHealError();
    }

    /** The same timed fault, with its duration counted from this moment. */
    public Fault startingAt(long now) {
        return new Fault(
                id, kind, words, nodes, links, dose, now, now + until - since, hidden, healError);
    }

    /** The number of the beat of its rhythm, from 0. */
    public long beat(long now) {
        return (now - since) / dose.everyMillis();
    }

    public boolean touches(String node) {
        return nodes.contains(node) || links.stream().anyMatch(it -> it.touches(node));
    }

    /** How long it has yet, for people. */
    public String left(long now) {
        if (hasHealError()) {
            return "not healed: " + healError.lines().findFirst().orElseThrow();
        }
        if (until == FOR_EVER) {
            return "until healed";
        }
        return isOverAt(now)
                ? "being healed"
                : "for %d s".formatted(Math.ceilDiv(until - now, 1000));
    }
}
