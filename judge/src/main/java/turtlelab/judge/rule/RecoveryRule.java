package turtlelab.judge.rule;

import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.judge.history.Line;
import turtlelab.judge.verdict.Course;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker that writes resume soon after the last active fault is healed. Only an unsuccessful write sent after the time limit is a violation; a client still waiting for an earlier response is not.
 */
final class RecoveryRule {

    private static final Attempt NEVER = new Attempt(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    private final Set<Integer> inForce = new HashSet<>();
    private final NavigableMap<Long, Calm> calms = new TreeMap<>();
    private long limit;
    private String mishap = "";

    private record Attempt(long at, long until, int line) {
        Attempt orEarlier(Attempt other) {
            return other.at < at ? other : this;
        }
    }

    /**
 * A period without faults.
 */
    private static final class Calm {
        final int line;
        long end = Long.MAX_VALUE;
        Attempt write = NEVER;
        Attempt lateFailure = NEVER;

        Calm(int line) {
            this.line = line;
        }
    }

    /**
 * Operations must be passed after all other lines.
 */
    void take(Line line, int number) {
        switch (line) {
            case Line.Begin begin -> limit = begin.recovery();
            case Line.Struck struck -> {
                if (inForce.isEmpty() && !calms.isEmpty()) {
                    calms.lastEntry().getValue().end = struck.at();
                }
                inForce.add(struck.fault());
            }
            case Line.Healed healed -> {
                if (inForce.remove(healed.fault()) && inForce.isEmpty()) {
                    calms.put(healed.at(), new Calm(number));
                }
            }
            case Line.End end -> mishap = end.mishap();
            case Line.Operation operation -> note(operation, number);
            default -> {}
        }
    }

    private void note(Line.Operation operation, int line) {
        var since = calms.floorEntry(operation.at());
        if (since == null || operation.at() > since.getValue().end) {
            return;
        }
        var calm = since.getValue();
        var attempt = new Attempt(operation.at(), operation.until(), line);
        if (operation.reply().wrote()) {
            calm.write = calm.write.orEarlier(attempt);
        } else if (!operation.reply().answered()
                && !operation.request().writes().isEmpty()
                && attempt.at() - since.getKey() > limit
                && attempt.until() <= calm.end) {
            calm.lateFailure = calm.lateFailure.orEarlier(attempt);
        }
    }

    Ruling ruling() {
        var docket = new Docket(Promise.RECOVERY);
        docket.doubted(mishap);
        long longest = 0;
        for (var since : calms.entrySet()) {
            var calm = since.getValue();
            if (calm.lateFailure.at() < calm.write.at()) {
                docket.broken(
                        ("%s after healing the cluster still accepted no write; the limit is %s (--recovery).")
                                .formatted(
                                        Course.seconds(calm.lateFailure.at() - since.getKey()),
                                        Course.seconds(limit)),
                        calm.line,
                        calm.lateFailure.line(),
                        calm.write.line());
            } else if (!calm.write.equals(NEVER)) {
                docket.tried();
                longest = Math.max(longest, calm.write.until() - since.getKey());
            }
        }
        return docket.ruling(
                longest == 0
                        ? "recoveries"
                        : "at most %s, recoveries".formatted(Course.seconds(longest)));
    }
}
