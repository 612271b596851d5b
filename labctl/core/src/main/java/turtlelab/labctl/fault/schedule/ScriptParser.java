package turtlelab.labctl.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import turtlelab.checker.workload.Workload;
import turtlelab.common.text.GoDuration;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.InvalidFaultException;

/**
 * A parser for fault scripts. The format is YAML with one key per line, but it is parsed by line:
 * two faults may have the same time, and a YAML parser would keep only the last.
 */
public final class ScriptParser {

    private static final Pattern LINE =
            Pattern.compile("(?i)(?:- +)?(?:at +(.+?)|(about|workload|clock)) *: *[\"'“‘]?(.+?)[\"'”’]?");

    private final List<FaultScript.Step> steps = new ArrayList<>();
    private final Set<Workload> workloads = EnumSet.noneOf(Workload.class);
    private String about = "";
    private boolean hasRealClock;

    private ScriptParser() {}

    /** Parses a script; throws a {@link LabException} with the name and line of the first error. */
    public static FaultScript parse(String name, String text) {
        var script = new ScriptParser();
        var lines = text.replaceAll("\\h", " ").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var location = name + ":" + (i + 1);
            try {
                script.parseLine(lines.get(i).replaceFirst("(^| )#.*", "").strip(), location);
            } catch (InvalidFaultException e) {
                throw FaultScript.at(location, e);
            }
        }
        if (script.steps.isEmpty()) {
            throw new InvalidFaultException(name + " has no line such as `at 10s: isolate leader, for 5s`");
        }
        return new FaultScript(name, script.about, script.workloads, script.steps, script.hasRealClock);
    }

    private void parseLine(String text, String location) {
        if (Set.of("", "---", "...").contains(text)) {
            return;
        }
        var line = LINE.matcher(text);
        if (!line.matches()) {
            throw new InvalidFaultException(
                    "write `at 10s: isolate leader, for 5s`, `at 20s: heal`, `about: …` or `workload: …`");
        }
        var value = line.group(3);
        if (line.group(1) != null) {
            steps.add(new FaultScript.Step(
                    location,
                    time(line.group(1)),
                    value.equalsIgnoreCase("heal") ? Optional.empty() : Optional.of(parseFault(value))));
        } else if (line.group(2).equalsIgnoreCase("about")) {
            about = value;
        } else if (line.group(2).equalsIgnoreCase("clock")) {
            hasRealClock = InvalidFaultException.oneOf("clock", value, List.of("real", "pausing"))
                    .equals("real");
        } else {
            Pattern.compile("[\\w-]+")
                    .matcher(value)
                    .results()
                    .forEach(it -> workloads.add(
                            InvalidFaultException.oneOf("workload", it.group(), List.of(Workload.values()))));
        }
    }

    private static FaultSpec parseFault(String text) {
        if (!text.toLowerCase(Locale.ROOT).startsWith(FaultScript.STOP + " ")) {
            return FaultSpec.parse(text);
        }
        var kill = FaultSpec.parse("kill" + text.substring(FaultScript.STOP.length()));
        return new FaultSpec(kill.kind(), FaultScript.STOP, kill.groups(), kill.amount(), kill.options());
    }

    private static Duration time(String text) {
        return GoDuration.parse(text.replace(" ", "").toLowerCase(Locale.ROOT))
                .filter(it -> !it.isNegative())
                .orElseThrow(() -> new InvalidFaultException("at %s: use a time such as 10s or 1m30s".formatted(text)));
    }
}
