package turtlelab.classroom.slowmotion;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.labclock.RaftStatusReport;

/** A converter of the rejections and client calls in one node's reports into events, each of them once. */
final class StageEventEmitter {
    private final String node;
    private final Consumer<LabEvent> listener;
    private @Nullable RaftStatusReport previous;

    StageEventEmitter(String node, Consumer<LabEvent> listener) {
        this.node = node;
        this.listener = listener;
    }

    /** Emits what is new. Of the first report, only the calls that still wait are; the rest is of unknown age. */
    void emit(RaftStatusReport report, boolean slowed) {
        var before = previous;
        previous = report;
        if (!slowed) {
            return;
        }
        for (var it : report.rejections()) {
            if (before != null && !before.rejections().contains(it)) {
                listener.accept(new LabEvent.Rejection(
                        report.nameOf(it.from()), node, it.kind(), it.term(), it.prevLogIndex(), it.reason()));
            }
        }
        for (var call : report.calls()) {
            var response = Optional.of(call.response()).filter(it -> !it.isEmpty());
            if (before == null ? response.isEmpty() : !before.calls().contains(call)) {
                listener.accept(new LabEvent.Call(
                        node, call.number(), call.request(), response, call.failed(), call.began(), call.ended()));
            }
        }
    }
}
