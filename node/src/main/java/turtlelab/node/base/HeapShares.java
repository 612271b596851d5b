package turtlelab.node.base;

/**
 * The division of the heap, and the limit of each resource. Of 32 parts of the default heap:
 *
 * <ul>
 *   <li>18 are the {@link HeapTotal}, on which the data and everything that clients hold draw.
 *   <li>4 are the reserves of its accounts: one each for responses and large requests, and an eighth for the others.
 *   <li>1 is for data that grows while clients hold the total.
 *   <li>1 is for the pieces of responses that are sent from disk.
 *   <li>2 are for the state file's page cache, and 2 for its changed pages and their write buffer.
 *   <li>2 are for the newest log entries, kept for lagging members ({@code RaftLimits}).
 *   <li>2 are for the program itself, which takes 13 MB.
 * </ul>
 *
 * <p>Entries that are not applied yet count as requests at the member that proposed them. At the others, only {@code
 * RaftLimits} and {@code EngineInbox} bound them.
 *
 * <p>The process may use as much again off-heap: three quarters for long keys, the rest for socket
 * and file buffers.
 */
public final class HeapShares {
    public static final long COMMON_TOTAL = part(18);

    /** What an account may use even if the total is used up. */
    public static final long RESERVE = part(1) / 8;

    /** The reserve for responses and for large requests, which holds a value of the largest default size. */
    public static final long MESSAGE_RESERVE = part(1);

    /** How far the data may grow beyond the total. */
    public static final long DATA_OVERDRAFT = part(1);

    /** Room for the large pages and values that are being read or written. It is drawn from the total. */
    public static final long WORKING_SET = Math.min(part(6), 16 << 20);

    /** All calls that stay open: streams, v2 watches, and the calls that wait for a lock or for memory. */
    public static final long STREAMS = part(12);

    /** Beyond this the process would spend all its time in garbage collection. */
    public static final long DATA = part(16);

    /**
     * The data beyond which v2 writes are rejected. Its values are on the heap without the index's
     * slack, and on a small heap the program itself takes more than its parts.
     */
    public static final long V2_DATA = Math.max(part(4), DATA - (12 << 20));

    /** The part of the data for the v2 event history. */
    public static final long V2_HISTORY = Math.min(part(2), 16 << 20);

    /** What proposals in flight may add to the data; they were admitted before it was full. */
    public static final long GROWTH_IN_FLIGHT = part(2);

    /** The users and roles of both APIs. */
    public static final long ACCOUNTS = part(1);

    /** The objects that a request becomes while it is parsed. */
    public static final long PARSING = part(4);

    /** Long keys, stored off-heap. */
    public static final long OFF_HEAP_KEYS = part(24);

    /** The responses of unary v3 calls, and the responses and events of v2, while they are sent. */
    public static final long RESPONSES = part(5);

    /** The largest single response; its text form takes more. */
    public static final long MAX_RESPONSE = part(4);

    /** For large requests; small ones get the same again. More would only queue further on. */
    public static final long REQUESTS = Math.min(part(2), 16 << 20);

    /** Long HTTP/1 request headers, which take several times their length while they are read. */
    public static final long HEADERS = Math.min(part(1) / 2, 4 << 20);

    public static final long WATCHES = part(2);

    /** Watch events that wait in the queues of slow streams. */
    public static final long QUEUED_EVENTS = part(1);

    /** The events of a larger revision are never in memory together. */
    public static final long MAX_REVISION = Math.min(part(1) / 2, 16 << 20);

    /** Responses that streams have handed to their connections, on the heap or in direct memory. */
    public static final long SEND_BUFFERS = part(2);

    /** The pieces of responses that are being sent from the store. */
    public static final long RESPONSE_PIECES = part(1);

    /** The positions of the previous values in watch responses that are being sent from the store. */
    public static final long PREVIOUS_POSITIONS = part(2);

    /** The state file's page cache, in megabytes. */
    public static final int PAGES_MB = Math.toIntExact(Math.clamp(part(2) >> 20, 1, 16));

    /** The changed pages at which the state is committed. At most half of them are in the heap. */
    public static final long UNCOMMITTED = Math.min(part(1), 8 << 20);

    /** An idle connection takes 5 to 12 kB. The limit applies to HTTP/1 and to gRPC separately. */
    public static final long MAX_CONNECTIONS = HeapLimit.bytes() / (24 << 10);

    private static final int PARTS = 32;

    private HeapShares() {}

    private static long part(int parts) {
        return HeapLimit.bytes() / PARTS * parts;
    }
}
