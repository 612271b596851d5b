package turtlelab.classroom.journal;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import turtlelab.classroom.action.CommandConsole;

/** The transcript of a command box. It keeps the latest lines, for any number of readers. */
public final class ConsoleLog {
    private static final int MAX_LINES = 1000;
    private static final int MAX_LINE_LENGTH = 1000;

    private final Duration longPoll;
    private final Deque<CommandConsole.Line> lines = new ArrayDeque<>();

    /** It begins at the time, so that the number of an earlier server's reader is lower. */
    private long last;

    private int running;
    private String status = "";

    public ConsoleLog(InstantSource wall, Duration longPoll) {
        this.longPoll = longPoll;
        last = wall.millis() * 1000;
    }

    public synchronized void add(String kind, String text) {
        lines.add(new CommandConsole.Line(
                kind, text.length() > MAX_LINE_LENGTH ? text.substring(0, MAX_LINE_LENGTH) + "…" : text));
        if (lines.size() > MAX_LINES) {
            lines.remove();
        }
        last++;
        notifyAll();
    }

    /** Like the status, it counts as a line, so that no reader misses the change. */
    public synchronized void setRunning(int count) {
        running = count;
        add("state", "");
    }

    public synchronized void setStatus(String text) {
        status = text;
        add("state", "");
    }

    /** Returns at the next change; a spurious wakeup only makes the reader ask again. */
    public synchronized CommandConsole.Update poll(long after) throws InterruptedException {
        if (after == last) {
            TimeUnit.NANOSECONDS.timedWait(this, longPoll.toNanos());
        }
        long missing = Math.clamp(last - after, 0, lines.size());
        return new CommandConsole.Update(
                last,
                lines.stream()
                        .skip(lines.size() - missing)
                        .filter(it -> !it.kind().equals("state"))
                        .toList(),
                running,
                status);
    }
}
