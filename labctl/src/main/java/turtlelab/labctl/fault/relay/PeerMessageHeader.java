package turtlelab.labctl.fault.relay;

import java.nio.ByteBuffer;

/**
 * The fields decoded from the first bytes of a turtled peer message.
 *
 * @param index the log index it refers to: the last entry sent, accepted, committed or in the log
 */
record PeerMessageHeader(String kind, long term, long index, int entries) {

    /** The number of leading bytes of a frame that contain all fields read here. */
    static final int LENGTH = 62;

    private static final String HEARTBEAT = "heartbeat";
    private static final String HEARTBEAT_RESPONSE = "heartbeat-answer";

    // Offsets. After the frame's length, checksum and kind come type, sender, receiver, term, body.
    private static final int TYPE = 9;
    private static final int TERM = 26;
    private static final int BODY = 34;
    private static final int APPENDED = BODY + 24;

    static PeerMessageHeader of(ByteBuffer frame) {
        long term = frame.getLong(TERM);
        long first = frame.getLong(BODY);
        var outcome = frame.get(BODY) == 0 ? "-refused" : "-granted";
        int entries = frame.getInt(APPENDED);
        return switch (frame.get(TYPE)) {
            case 0 -> new PeerMessageHeader("pre-vote", term, first, 0);
            case 1 -> new PeerMessageHeader("pre-vote" + outcome, term, 0, 0);
            case 2 -> new PeerMessageHeader("vote", term, first, 0);
            case 3 -> new PeerMessageHeader("vote" + outcome, term, 0, 0);
            case 4 -> new PeerMessageHeader("append", term, first + entries, entries);
            case 5 -> new PeerMessageHeader("append-accepted", term, first, 0);
            case 6 -> new PeerMessageHeader("append-refused", term, first, 0);
            case 7 ->
                    new PeerMessageHeader(
                            frame.getLong(BODY + 8) == 0 ? "commit" : HEARTBEAT, term, first, 0);
            case 8 -> new PeerMessageHeader(HEARTBEAT_RESPONSE, term, 0, 0);
            case 9, 10 -> new PeerMessageHeader("forward", term, 0, 0);
            case 11 -> new PeerMessageHeader("forward-refused", term, 0, 0);
            case 12 -> new PeerMessageHeader("read", term, 0, 0);
            case 13 -> new PeerMessageHeader("read-answer", term, frame.getLong(BODY + 8), 0);
            case 14 -> new PeerMessageHeader("take-over", term, 0, 0);
            case 15, 16 -> new PeerMessageHeader("snapshot", term, 0, 0);
            case 17 -> new PeerMessageHeader("snapshot-answer", term, 0, 0);
            case 18 -> new PeerMessageHeader("removed", term, 0, 0);
            default -> new PeerMessageHeader("unknown", term, 0, 0);
        };
    }

    /** Whether an idle cluster also sends this kind of message. */
    static boolean isRoutine(String kind) {
        return kind.equals(HEARTBEAT) || kind.equals(HEARTBEAT_RESPONSE);
    }

    /** Election messages are rare, and must be shown under any load. */
    boolean isElectionMessage() {
        return kind.contains("vote") || kind.equals("take-over");
    }
}
