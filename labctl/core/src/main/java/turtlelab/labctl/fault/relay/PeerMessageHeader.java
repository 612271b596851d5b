package turtlelab.labctl.fault.relay;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The fields decoded from the first bytes of a turtled peer message.
 *
 * @param index the log index it refers to: the last entry sent, accepted, committed or in the log
 * @param fields the other arguments in wire order, named as in the Raft paper where it has them
 */
record PeerMessageHeader(String kind, long term, long index, int entries, Map<String, Long> fields) {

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
        long first = frame.getLong(BODY);
        long second = frame.getLong(BODY + Long.BYTES);
        var outcome = frame.get(BODY) == 0 ? "-refused" : "-granted";
        return switch (frame.get(TYPE)) {
            case 0 -> of(frame, "pre-vote", first, "lastLogIndex", "lastLogTerm");
            case 1 -> of(frame, "pre-vote" + outcome, 0);
            case 2 -> of(frame, "vote", first, "lastLogIndex", "lastLogTerm");
            case 3 -> of(frame, "vote" + outcome, 0);
            case 4 -> ofAppend(frame);
            case 5 -> of(frame, "append-accepted", first, "matchIndex");
            case 6 -> of(frame, "append-refused", first, "prevLogIndex", "hintIndex", "hintTerm");
            case 7 ->
                second == 0
                        ? of(frame, "commit", first, "leaderCommit")
                        : of(frame, HEARTBEAT, first, "leaderCommit", "round");
            case 8 -> of(frame, HEARTBEAT_RESPONSE, 0, "round");
            case 9, 10 -> of(frame, "forward", 0);
            case 11 -> of(frame, "forward-refused", 0);
            case 12 -> of(frame, "read", 0);
            case 13 ->
                new PeerMessageHeader("read-answer", frame.getLong(TERM), second, 0, Map.of("readIndex", second));
            case 14 -> of(frame, "take-over", 0);
            case 15, 16 -> of(frame, "snapshot", 0);
            case 17 -> of(frame, "snapshot-answer", 0);
            case 18 -> of(frame, "removed", 0);
            default -> of(frame, "unknown", 0);
        };
    }

    private static PeerMessageHeader of(ByteBuffer frame, String kind, long index, String... names) {
        return new PeerMessageHeader(kind, frame.getLong(TERM), index, 0, read(frame, names));
    }

    private static PeerMessageHeader ofAppend(ByteBuffer frame) {
        int entries = frame.getInt(APPENDED);
        var fields = read(frame, "prevLogIndex", "prevLogTerm", "leaderCommit");
        return new PeerMessageHeader("append", frame.getLong(TERM), frame.getLong(BODY) + entries, entries, fields);
    }

    /** The numbers at the start of the body, under these names. */
    private static Map<String, Long> read(ByteBuffer frame, String... names) {
        var fields = new LinkedHashMap<String, Long>();
        for (int i = 0; i < names.length; i++) {
            fields.put(names[i], frame.getLong(BODY + i * Long.BYTES));
        }
        return fields;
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
