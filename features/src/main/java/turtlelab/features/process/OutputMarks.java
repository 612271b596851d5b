package turtlelab.features.process;

import java.time.Duration;
import turtlelab.labctl.timeline.Timeline;

/**
 * The points from which steps search the output of one process. They outlast a restart by a fault script. Thread-safe.
 */
public final class OutputMarks {
    private final TimelineOutput sinceStart;
    private volatile ProcessOutput sinceFault;
    private volatile ProcessOutput sinceFaultSeries;

    /** Begins with empty output, when a step starts the process. */
    public OutputMarks(Timeline timeline, String process) {
        sinceStart = TimelineOutput.since(timeline.now(), timeline, process);
        sinceFault = sinceStart;
        sinceFaultSeries = sinceStart;
    }

    /** Notes that a fault began at this recent time, and whether it is the first of several in consecutive steps. */
    public void markFault(Duration at, boolean beginsSeries) {
        sinceFault = since(at);
        if (beginsSeries) {
            sinceFaultSeries = sinceFault;
        }
    }

    /** The output after this recent time. */
    public ProcessOutput since(Duration time) {
        var output = TimelineOutput.since(time, sinceStart.timeline(), sinceStart.process());
        return output.offset() < sinceStart.offset() ? sinceStart : output;
    }

    public ProcessOutput sinceStart() {
        return sinceStart;
    }

    public ProcessOutput sinceFault() {
        return sinceFault;
    }

    /** The output since the first of the latest consecutive steps with faults. */
    public ProcessOutput sinceFaultSeries() {
        return sinceFaultSeries;
    }
}
