package turtlelab.node.http.v2.wire;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapTotal;

/**
 * The memory budget for v2 responses that wait for their clients. Such a response holds one part of its JSON, and keeps
 * its values alive after the tree has replaced them. Responses with the same value count it once. Thread-safe.
 */
public final class V2ResponseBudget {
    /** A part as text and as bytes, a TLS record, and the stack of the thread that writes. */
    static final int WRITER_BYTES = 80 * 1024;

    private final HeapAccount memory;
    private final IdentityHashMap<String, Integer> holders = new IdentityHashMap<>();
    private final Set<Response> withLongTimeout = Collections.newSetFromMap(new IdentityHashMap<>());

    /** A response that needs memory until its client has read it. */
    interface Response {
        /** The keys and values that it keeps alive. */
        List<String> texts();

        /** Disconnects the client sooner if it does not read. It is called at most once, on any thread. */
        void shortenTimeout();
    }

    public V2ResponseBudget(long maxBytes) {
        this.memory = HeapTotal.OF_PROCESS.openAccount(maxBytes);
    }

    synchronized boolean tryAcquire(Response response) {
        var texts = response.texts();
        long bytes = WRITER_BYTES + updateHolders(texts, 1);
        if (memory.used() == 0) {
            memory.add(bytes); // One response always fits, so that delayed watchers get their turn.
        } else if (!memory.tryAcquire(bytes)) {
            updateHolders(texts, -1);
            shortenTimeouts();
            return false;
        }
        withLongTimeout.add(response);
        shortenTimeoutsIfHalfFull();
        return true;
    }

    /** Other resources shrink this budget as they grow, so writers call this before each part. */
    void shortenTimeoutsIfHalfFull() {
        if (memory.used() > memory.available()) {
            shortenTimeouts();
        }
    }

    /** A writer that is blocked cannot notice that memory has run short, so the budget tells all of them. */
    private synchronized void shortenTimeouts() {
        if (!withLongTimeout.isEmpty()) {
            withLongTimeout.forEach(Response::shortenTimeout);
            withLongTimeout.clear();
        }
    }

    synchronized void release(Response response) {
        withLongTimeout.remove(response);
        memory.release(WRITER_BYTES + updateHolders(response.texts(), -1));
    }

    /** Returns the length of the texts that got their first holder or lost their last. */
    private long updateHolders(List<String> texts, int change) {
        long bytes = 0;
        for (var text : texts) {
            int count = holders.getOrDefault(text, 0) + change;
            var before = count == 0 ? holders.remove(text) : holders.put(text, count);
            if (before == null || count == 0) {
                bytes += text.length();
            }
        }
        return bytes;
    }
}
