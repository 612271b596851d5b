package turtlelab.classroom.slowmotion;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labcontrol.LongPoll;

/** A reader of one node's reports that waits for changes. It polls a node of an earlier release. Not thread-safe. */
final class RaftStatusWatch {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

    private final InspectorConnection inspector;
    private final Runnable onSilence;
    private boolean canWatch = true;

    /** The callback runs once for each report that is overdue. */
    RaftStatusWatch(InspectorConnection inspector, Runnable onSilence) {
        this.inspector = inspector;
        this.onSilence = onSilence;
    }

    /** Returns the response to this request after the node's next change, or else after the timeout. */
    RaftStatusReport await(String request, Duration timeout) throws IOException {
        // A request without entries must not use up a change, or the entries of that change would be late.
        if (canWatch && !request.equals(RaftStatusReport.REQUEST)) {
            try {
                inspector.send(new LongPoll(timeout, request).line());
                return receive(timeout.plus(RESPONSE_TIMEOUT));
            } catch (IOException e) {
                if (!LongPoll.isUnsupported(e)) {
                    throw e;
                }
                canWatch = false;
            }
        }
        inspector.send(request);
        return receive(RESPONSE_TIMEOUT);
    }

    private RaftStatusReport receive(Duration timeout) throws IOException {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return inspector.receive(timeout);
            } catch (SocketTimeoutException _) { // The node is paused, and another request would only queue up.
                if (isFirst) {
                    onSilence.run();
                }
            }
        }
    }
}
