package turtlelab.labctl.relay;

import java.nio.ByteBuffer;

/**
 * What the first bytes of a turtled's message say.
 *
 * @param index the entry that it is about: the last one sent, accepted, committed or in the log
 */
record Head(String kind, long term, long index, int entries) {

    /** So many bytes of a frame hold all that is read here. */
    static final int LENGTH = 62;

    private static final String HEARTBEAT = "heartbeat";
    private static final String HEARTBEAT_ANSWER = "heartbeat-answer";

    // Behind length, checksum and kind of the frame: type, sender, receiver, term, the rest.
    private static final int TYPE = 9;
    private static final int TERM = 26;
    private static final int BODY = 34;
    private static final int APPENDED = BODY + 24;

    static Head of(ByteBuffer frame) {
        long term = frame.getLong(TERM);
        long first = frame.getLong(BODY);
        var verdict = frame.get(BODY) == 0 ? "-refused" : "-granted";
        int entries = frame.getInt(APPENDED);
        return switch (frame.get(TYPE)) {
            case 0 -> new Head("pre-vote", term, first, 0);
            case 1 -> new Head("pre-vote" + verdict, term, 0, 0);
            case 2 -> new Head("vote", term, first, 0);
            case 3 -> new Head("vote" + verdict, term, 0, 0);
            case 4 -> new Head("append", term, first + entries, entries);
            case 5 -> new Head("append-accepted", term, first, 0);
            case 6 -> new Head("append-refused", term, first, 0);
            case 7 -> new Head(frame.getLong(BODY + 8) == 0 ? "commit" : HEARTBEAT, term, first, 0);
            case 8 -> new Head(HEARTBEAT_ANSWER, term, 0, 0);
            case 9, 10 -> new Head("forward", term, 0, 0);
            case 11 -> new Head("forward-refused", term, 0, 0);
            case 12 -> new Head("read", term, 0, 0);
            case 13 -> new Head("read-answer", term, frame.getLong(BODY + 8), 0);
            case 14 -> new Head("take-over", term, 0, 0);
            case 15, 16 -> new Head("snapshot", term, 0, 0);
            case 17 -> new Head("snapshot-answer", term, 0, 0);
            case 18 -> new Head("removed", term, 0, 0);
            default -> new Head("unknown", term, 0, 0);
        };
    }

    /** Whether it passes also when nothing happens. */
    static boolean isRoutine(String kind) {
        return kind.equals(HEARTBEAT) || kind.equals(HEARTBEAT_ANSWER);
    }

    /** These are few, and no load may crowd them out of the picture. */
    boolean isOfElection() {
        return kind.contains("vote") || kind.equals("take-over");
    }
}
