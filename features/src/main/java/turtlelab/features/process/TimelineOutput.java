package turtlelab.features.process;

import java.time.Duration;
import java.util.Optional;
import turtlelab.labctl.timeline.Timeline;

/** The output of a background process as the timeline has it, from an offset in characters on. */
record TimelineOutput(Timeline timeline, String process, long offset) implements ProcessOutput {
    /** The output that comes after this recent time. */
    static TimelineOutput since(Duration time, Timeline timeline, String process) {
        return new TimelineOutput(timeline, process, timeline.outputSizeAt(process, time));
    }

    @Override
    public String text() {
        return timeline.outputFrom(process, offset);
    }

    @Override
    public Optional<String> exceededLimit() {
        return timeline.hasOutputFrom(process, offset)
                ? Optional.empty()
                : Optional.of("100,000 lines, 8 MiB, or 1 MiB in a line");
    }
}
