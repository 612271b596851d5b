package turtlelab.checker.check;

import turtlelab.checker.history.HistoryLine;

/** A revision that a client learned between two times, as shown by a line of the history. */
record RevisionSpan(int line, long from, long to, long revision, boolean wrote) {

    static RevisionSpan of(HistoryLine.Operation operation, long revision, int line) {
        return new RevisionSpan(
                line,
                operation.at(),
                operation.until(),
                revision,
                operation.reply().wrote());
    }

    /** A message whose start is unknown, so that it may be stale. */
    static RevisionSpan received(long at, long revision, int line) {
        return new RevisionSpan(line, Long.MIN_VALUE + 1, at, revision, false);
    }

    /** The revision of the state that the request found. */
    long found() {
        return wrote ? revision - 1 : revision;
    }
}
