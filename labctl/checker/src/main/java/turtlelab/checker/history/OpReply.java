package turtlelab.checker.history;

import java.util.List;

/**
 * The result of a request.
 *
 * @param wrote whether its guards held and it changed something
 * @param seen the results of its reads, in order
 * @param ttl the lease's TTL in seconds; 0 if the lease is gone
 * @param why the error, if it did not succeed
 */
public record OpReply(
        Outcome outcome, long revision, boolean wrote, List<Pair> seen, long ttl, String why) {

    /** What the client knows about the effect of its request. */
    public enum Outcome {
        OK,
        /** The request never takes effect. */
        FAILED,
        /** The request may have taken effect, or may do so later. */
        UNKNOWN
    }

    /** A key with its value, and the revision that wrote it. */
    public record Pair(String key, String value, long revision) {
        @Override
        public String toString() {
            return "%s=%s of revision %d".formatted(key, value, revision);
        }
    }

    public static OpReply at(long revision, boolean wrote, List<Pair> seen) {
        return new OpReply(Outcome.OK, revision, wrote, seen, 0, "");
    }

    public static OpReply ofLease(long ttl) {
        return new OpReply(Outcome.OK, 0, false, List.of(), ttl, "");
    }

    public static OpReply error(Outcome outcome, String why) {
        return new OpReply(outcome, 0, false, List.of(), 0, why);
    }

    public boolean succeeded() {
        return outcome == Outcome.OK;
    }

    @Override
    public String toString() {
        return switch (outcome) {
            case FAILED -> "failed (" + why + ")";
            case UNKNOWN -> "unknown (" + why + ")";
            case OK ->
                    revision == 0
                            ? "TTL %d s".formatted(ttl)
                            : "%s at revision %d%s"
                                    .formatted(
                                            wrote ? "written" : "returned",
                                            revision,
                                            seen.isEmpty() ? "" : " with " + seen);
        };
    }
}
