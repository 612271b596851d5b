package turtlelab.features.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;

/**
 * A listener that adds one run of a process to the timeline, line by line. It also records when the pipe was last
 * seen without each line, so that a reader that is scheduled late cannot make a clean handover look like an overlap.
 */
public final class LineRecorder implements OutputListener {
    static final int MAX_LINE_BYTES = 1 << 20;

    private final Timeline timeline;
    private final String process;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final ProcessOutput output;
    private byte previous = '\n';
    /** How much of an unfinished line is in the timeline already. */
    private int recordedBytes;

    private Duration readStart;
    private Duration readUntil;
    private Duration aliveAt;
    private boolean hasExited;

    /** Records the start of the process. */
    public LineRecorder(Timeline timeline, String process, String script) {
        this.timeline = timeline;
        this.process = process;
        readStart = timeline.now();
        readUntil = readStart;
        aliveAt = readStart;
        output = TimelineOutput.since(readStart, timeline, process);
        timeline.addOfProcess(process, TimelineEvent.Kind.STARTED, readStart, "started: " + script);
    }

    @Override
    public synchronized void beforeRead() {
        readStart = timeline.now();
    }

    @Override
    public synchronized void onRead(byte[] bytes) {
        for (byte next : bytes) {
            if (next == '\n' && previous == '\n') {
                timeline.addOfProcess(process, TimelineEvent.Kind.OUTPUT, readUntil, "");
            }
            previous = next;
            if (next == '\n' || next == '\r') {
                recordLine();
                line.reset();
                recordedBytes = 0;
            } else if (line.size() < MAX_LINE_BYTES) {
                line.write(next);
            }
        }
        recordLine();
        aliveAt = readUntil; // the last read follows the exit
        readUntil = readStart;
    }

    private void recordLine() {
        if (line.size() == MAX_LINE_BYTES) {
            timeline.markDiscarded(process);
        }
        if (line.size() == recordedBytes) {
            return;
        }
        if (recordedBytes == 0) {
            timeline.addOfProcess(process, TimelineEvent.Kind.OUTPUT, readUntil, line.toString(UTF_8));
        } else {
            timeline.extendLine(process, line.toString(UTF_8));
        }
        recordedBytes = line.size();
    }

    @Override
    public synchronized void onExit(int code) {
        timeline.addOfProcess(process, TimelineEvent.Kind.EXITED, aliveAt, "exited with " + code);
        hasExited = true;
    }

    /** Whether the timeline has all that the process printed before this time. */
    synchronized boolean hasReadUntil(Duration time) {
        return hasExited || readUntil.compareTo(time) >= 0;
    }

    @Override
    public ProcessOutput output() {
        return output;
    }
}
