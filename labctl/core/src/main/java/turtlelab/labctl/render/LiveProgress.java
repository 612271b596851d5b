package turtlelab.labctl.render;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;

/** A progress display for terminals: one line per node, rewritten in place. */
public final class LiveProgress implements ProgressReporter {

    private static final String UP_AND_CLEAR_LINE = "\033[1A\033[2K";

    private final PrintStream out;
    private final int width;
    private final Map<String, String> stages = new LinkedHashMap<>();
    private int drawn;

    /** Draws on a terminal that is this many columns wide. */
    public LiveProgress(PrintStream out, int width) {
        this.out = out;
        this.width = width;
    }

    @Override
    public synchronized void stage(String node, String stage) {
        if (!stage.equals(stages.put(node, stage))) {
            redraw("");
        }
    }

    @Override
    public synchronized void note(String text) {
        redraw(text + System.lineSeparator());
    }

    @Override
    public synchronized void close() {
        stages.clear();
        drawn = 0;
        out.flush();
    }

    private void redraw(String above) {
        var screen = new StringBuilder(UP_AND_CLEAR_LINE.repeat(drawn)).append(above);
        stages.forEach((node, stage) -> screen.append(line(node, stage)));
        drawn = stages.size();
        out.print(screen);
        out.flush();
    }

    /** Truncated to the terminal's width, since a wrapped line would break the redraw. */
    private String line(String node, String stage) {
        var text = "%-10s %s".formatted(node, stage);
        return text.substring(0, Math.min(text.length(), width - 1)) + System.lineSeparator();
    }
}
