package turtlelab.classroom.journal;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import turtlelab.classroom.action.CommandConsole;

/** The transcript of a command box. It keeps the latest lines, for any number of readers. */
public final class ConsoleLog {
    private static final int MAX_LINES = 3000;
    private static final int MAX_LENGTH = 2 << 20;

    private final Duration longPoll;
    private final Deque<CommandConsole.Line> lines = new ArrayDeque<>();

    /** It begins at the time, so that the number of an earlier server's reader is lower. */
    private long last;

    private final Set<Long> active = new LinkedHashSet<>();
    private long length;
    private boolean hasDropped;
    private int running;
    private String status = "";

    public ConsoleLog(InstantSource wall, Duration longPoll) {
        this.longPoll = longPoll;
        last = wall.millis() * 1000;
    }

    /** Adds a typed command, and returns its number. It is active until {@link #end}. */
    public synchronized long begin(String typed) {
        long command = last + 1;
        active.add(command);
        add(command, "command", typed);
        return command;
    }

    public synchronized void end(long command) {
        active.remove(command);
        add("state", "");
    }

    /** Adds a line that belongs to no command. */
    public void add(String kind, String text) {
        add(0, kind, text);
    }

    public synchronized void add(long command, String kind, String text) {
        lines.add(new CommandConsole.Line(kind, text, command));
        length += text.length();
        while (lines.size() > MAX_LINES || length > MAX_LENGTH) {
            length -= lines.remove().text().length();
            hasDropped = true;
        }
        last++;
        notifyAll();
    }

    /** Drops all lines, and tells the readers to do the same. */
    public synchronized void clear() {
        lines.clear();
        length = 0;
        hasDropped = false;
        add("clear", "");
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
        var news = new ArrayList<CommandConsole.Line>();
        if (hasDropped && last - after > lines.size()) {
            news.add(new CommandConsole.Line(
                    "failure", "Earlier output is cut off: the box keeps " + MAX_LINES + " lines.", 0));
        }
        lines.stream()
                .skip(lines.size() - missing)
                .filter(it -> !it.kind().equals("state"))
                .forEach(news::add);
        return new CommandConsole.Update(last, news, running, status, List.copyOf(active));
    }
}
