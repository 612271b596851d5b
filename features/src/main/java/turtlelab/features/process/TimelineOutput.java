package turtlelab.features.process;

import java.time.Duration;
import java.util.Optional;
import turtlelab.labctl.timeline.Timeline;

/** The output of a background process as the timeline has it, from an offset in characters on. */
record TimelineOutput(Timeline timeline, String process, long offset) implements ProcessOutput {
    /** The output that the process has printed since this time, which must be recent. */
    static TimelineOutput since(Duration time, Timeline timeline, String process) {
        return new TimelineOutput(timeline, process, timeline.outputSizeAt(process, time));
    }

    @Override
    public String text() {
        return timeline.outputFrom(process, offset);
    }

    @Override
    public Optional<String> exceededLimit() {
        if (timeline.hasOutputFrom(process, offset)) {
            return Optional.empty();
        }
        return Optional.of("%s, or %d MiB in a line"
                .formatted(Timeline.describeOutputLimits(), LineRecorder.MAX_LINE_BYTES >> 20));
    }
}
