package turtlelab.node.stress.search;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The running clients of a burst. They discard what they receive, so they need little memory themselves. */
abstract class BurstClients implements AutoCloseable {
    /** Clients of open streams stop reading after this much, or a thousand watchers would read for minutes. */
    private static final long MAX_STREAMED_BYTES = 200_000_000;

    final Burst burst;
    private final Set<Integer> answered = ConcurrentHashMap.newKeySet();
    private final Map<Integer, String> outcomes = new ConcurrentHashMap<>();
    private final AtomicLong receivedBytes = new AtomicLong();

    BurstClients(Burst burst) {
        this.burst = burst;
    }

    /** Records received data, and returns whether the client goes on reading. */
    final boolean receive(int client, int bytes) {
        answered.add(client);
        long total = receivedBytes.addAndGet(bytes);
        return burst.reads() && (!burst.method().mayStayOpen() || total < MAX_STREAMED_BYTES);
    }

    /** Records the end of a call, with its error or an empty text. The first report counts. */
    final void end(int client, String error) {
        outcomes.putIfAbsent(client, error);
        answered.add(client);
    }

    /** The number of clients to which the node owes a response. */
    final int waiting() {
        if (!burst.method().mayStayOpen()) {
            return burst.clients() - (burst.reads() ? outcomes.size() : answered.size());
        }
        var fields = burst.request().getAllFields().keySet();
        boolean isAnswered = burst.method().descriptor().isClientStreaming()
                && fields.stream().noneMatch(it -> it.getName().equals("cancel_request"));
        return isAnswered ? burst.clients() - answered.size() : 0;
    }

    final long receivedBytes() {
        return receivedBytes.get();
    }

    final boolean haveEnded() {
        return outcomes.size() == burst.clients();
    }

    /** How many calls ended with each error. */
    final Map<String, Integer> errors() {
        var counts = new TreeMap<String, Integer>();
        outcomes.values().forEach(it -> counts.merge(it, 1, Integer::sum));
        counts.remove("");
        return counts;
    }

    @Override
    public abstract void close();
}
