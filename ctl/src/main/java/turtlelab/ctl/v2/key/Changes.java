package turtlelab.ctl.v2.key;

import java.time.Duration;
import java.util.Map;
import turtlelab.ctl.v2.call.Call;
import turtlelab.ctl.wire.NoReply;
import turtlelab.join.base.Clock;

/**
 * A v2 watch that reconnects, possibly to another member, and resumes without gaps or duplicates.
 */
final class Changes {

    private static final int OK = 200;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final KeysApi keys;
    private final String key;
    private final boolean isRecursive;
    private final Clock time;
    private long next;

    /**
 * Watches this key according to {@code --recursive} and {@code --after-index}.
 */
    Changes(Call call, String key) {
        this.keys = new KeysApi(call);
        this.key = key;
        this.isRecursive = call.flags().isOn("recursive");
        this.time = call.time();
        long after = call.flags().number("after-index", 0);
        this.next = after > 0 ? after + 1 : 0;
    }

    /**
 * Waits for the next event.
 */
    KeyEvent next() throws InterruptedException {
        while (true) {
            try (var opened = keys.await(key, query())) {
                if (next == 0 && opened.status() == OK) {
                    next = opened.index() + 1;
                }
                var reply = opened.reply();
                if (!reply.body().isBlank()) {
                    var event = keys.event(reply);
                    next = event.node().modifiedIndex() + 1;
                    return event;
                }
            } catch (NoReply _) { // connection lost: retry from the same index
            }
            time.pause(PAUSE);
        }
    }

    private Map<String, String> query() {
        return Map.of("recursive", String.valueOf(isRecursive), "waitIndex", String.valueOf(next));
    }
}
