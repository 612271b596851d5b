package turtlelab.etcdctl.v2.key;

import java.time.Duration;
import java.util.Map;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.http.NoReplyException;
import turtlelab.etcdctl.v2.client.V2Invocation;

/**
 * A v2 watch that reconnects, possibly to another member, and resumes without gaps or duplicates.
 */
final class V2ResumingWatch {

    private static final int OK = 200;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final V2KeysClient keys;
    private final String key;
    private final boolean isRecursive;
    private final Clock time;
    private long next;

    /** Watches this key according to {@code --recursive} and {@code --after-index}. */
    V2ResumingWatch(V2Invocation v2Invocation, String key) {
        this.keys = new V2KeysClient(v2Invocation);
        this.key = key;
        this.isRecursive = v2Invocation.flags().isOn("recursive");
        this.time = v2Invocation.time();
        long after = v2Invocation.flags().number("after-index", 0);
        this.next = after > 0 ? after + 1 : 0;
    }

    /** Waits for the next event. */
    V2KeyEvent next() throws InterruptedException {
        while (true) {
            try (var streamingReply = keys.await(key, query())) {
                if (next == 0 && streamingReply.status() == OK) {
                    next = streamingReply.index() + 1;
                }
                var reply = streamingReply.reply();
                if (!reply.body().isBlank()) {
                    var event = keys.event(reply);
                    next = event.node().modifiedIndex() + 1;
                    return event;
                }
            } catch (NoReplyException _) { // connection lost: retry from the same index
            }
            time.pause(PAUSE);
        }
    }

    private Map<String, String> query() {
        return Map.of("recursive", String.valueOf(isRecursive), "waitIndex", String.valueOf(next));
    }
}
