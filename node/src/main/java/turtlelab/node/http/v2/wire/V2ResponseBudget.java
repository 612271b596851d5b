package turtlelab.node.http.v2.wire;

import java.util.IdentityHashMap;
import java.util.List;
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

    public V2ResponseBudget(long maxBytes) {
        this.memory = HeapTotal.OF_PROCESS.openAccount(maxBytes);
    }

    synchronized boolean tryAcquire(List<String> texts) {
        long bytes = WRITER_BYTES + updateHolders(texts, 1);
        if (memory.used() == 0) {
            memory.add(bytes); // One response always fits, so that delayed watchers get their turn.
        } else if (!memory.tryAcquire(bytes)) {
            updateHolders(texts, -1);
            return false;
        }
        return true;
    }

    boolean isHalfFull() {
        return memory.used() > memory.available();
    }

    synchronized void release(List<String> texts) {
        memory.release(WRITER_BYTES + updateHolders(texts, -1));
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
