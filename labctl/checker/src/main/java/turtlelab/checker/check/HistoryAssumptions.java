package turtlelab.checker.check;

import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;

/**
 * The assumptions about single lines. {@link RegisterChecker} verifies that values are unique, and
 * {@link LeaseLifetime} that lease IDs are.
 */
final class HistoryAssumptions {
    private HistoryAssumptions() {}

    static void require(HistoryLine.Begin begin, int line) {
        if (begin.members().size() > Long.SIZE) {
            throw new UncheckableHistoryException(line, "it has more than 64 members");
        }
    }

    static void require(HistoryLine.Operation operation, int line) {
        var request = operation.request();
        if (operation.until() < operation.at()) {
            throw new UncheckableHistoryException(
                    line, "the response precedes its request; all times must come from one clock");
        }
        if (operation.reply().succeeded()
                && request.accessesKeys()
                && operation.reply().revision() <= 0) {
            throw new UncheckableHistoryException(line, "the response has no revision; record the one in its header");
        }
        for (var write : request.writes()) {
            if (OpRequest.isLockKey(write.key())) {
                throw new UncheckableHistoryException(
                        line, "'%s' changes a lock's key; only the Lock call may".formatted(write));
            }
        }
    }
}
