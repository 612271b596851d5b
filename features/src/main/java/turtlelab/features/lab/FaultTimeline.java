package turtlelab.features.lab;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** A record of what a scenario did to its lab, in the time zone of the nodes' logs. */
public final class FaultTimeline {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    private final List<String> lines = new ArrayList<>();

    public void add(String event) {
        lines.add(LocalTime.now(ZoneId.systemDefault()).format(TIME) + "  " + event);
    }

    public String text() {
        return String.join("\n", lines) + "\n";
    }
}
