package turtlelab.checker.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a request.
 *
 * @param wrote whether its guards held and it changed something
 * @param seen the results of its reads, in order
 * @param ttl the lease's TTL in seconds; 0 if the lease is gone
 * @param why the error, if it did not succeed
 */
public record OpReply(Outcome outcome, long revision, boolean wrote, List<Pair> seen, long ttl, String why) {

    /** How many keys a message lists. */
    public static final int MAX_SHOWN = 20;

    /** What the client knows about the effect of its request. */
    public enum Outcome {
        OK,
        /** The request never takes effect. */
        FAILED,
        /** The request may have taken effect, or may do so later. */
        UNKNOWN
    }

    /** An error with which a working cluster answers, and which has no effect. */
    public enum Rejection {
        COMPACTED("required revision has been compacted"),
        FUTURE_REVISION("required revision is a future revision"),
        LEASE_NOT_FOUND("requested lease not found");

        private final String text;

        Rejection(String text) {
            this.text = text;
        }

        /** Goes by etcd's text, since the Lock call loses the status code. */
        public static Optional<Rejection> of(String error) {
            return Stream.of(values()).filter(it -> error.endsWith(it.text)).findFirst();
        }

        public OpReply reply() {
            return error(Outcome.FAILED, text);
        }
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

    public boolean rejectedAs(Rejection rejection) {
        return outcome == Outcome.FAILED && why.endsWith(rejection.text);
    }

    /** Whether the cluster served the request: it succeeded or was rejected. */
    public boolean served() {
        return succeeded() || (outcome == Outcome.FAILED && Rejection.of(why).isPresent());
    }

    @Override
    public String toString() {
        return switch (outcome) {
            case FAILED -> "failed (" + why + ")";
            case UNKNOWN -> "unknown (" + why + ")";
            case OK -> {
                if (revision == 0) {
                    yield "TTL %d s".formatted(ttl);
                }
                var result = "%s at revision %d".formatted(wrote ? "written" : "returned", revision);
                var found = seen.size() > MAX_SHOWN ? seen.size() + " keys" : seen.toString();
                yield seen.isEmpty() ? result : result + " with " + found;
            }
        };
    }
}
