package turtlelab.labctl.script;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import turtlelab.ctl.flag.GoDuration;
import turtlelab.judge.load.Workload;
import turtlelab.labctl.fault.kind.Misspoken;
import turtlelab.labctl.fault.kind.Wish;

/**
 * A parser for fault scripts. The format is YAML with one key per line, but it is parsed by line: two faults may have the same time, and a YAML parser would keep only the last.
 */
final class ScriptText {

    private static final Pattern LINE =
            Pattern.compile("(?i)(?:- +)?(?:at +(.+?)|(about|workload)) *: *[\"'“‘]?(.+?)[\"'”’]?");

    private final List<Script.Step> steps = new ArrayList<>();
    private final Set<Workload> workloads = EnumSet.noneOf(Workload.class);
    private String about = "";

    private ScriptText() {}

    /**
 * Parses a script; throws a {@link LabFailure} with the name and line of the first error.
 */
    static Script read(String name, String text) {
        var script = new ScriptText();
        var lines = text.replaceAll("\\h", " ").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var place = name + ":" + (i + 1);
            try {
                script.take(lines.get(i).replaceFirst("(^| )#.*", "").strip(), place);
            } catch (Misspoken e) {
                throw Script.at(place, e);
            }
        }
        if (script.steps.isEmpty()) {
            throw new Misspoken(name + " has no line such as `at 10s: isolate leader, for 5s`");
        }
        return new Script(name, script.about, script.workloads, script.steps);
    }

    private void take(String text, String place) {
        if (Set.of("", "---", "...").contains(text)) {
            return;
        }
        var line = LINE.matcher(text);
        if (!line.matches()) {
            throw new Misspoken(
                    "write `at 10s: isolate leader, for 5s`, `at 20s: heal`, `about: …` or"
                            + " `workload: …`");
        }
        var value = line.group(3);
        if (line.group(1) != null) {
            steps.add(
                    new Script.Step(
                            place,
                            time(line.group(1)),
                            value.equalsIgnoreCase("heal")
                                    ? Optional.empty()
                                    : Optional.of(Wish.parse(value))));
        } else if (line.group(2).equalsIgnoreCase("about")) {
            about = value;
        } else {
            Pattern.compile("[\\w-]+")
                    .matcher(value)
                    .results()
                    .forEach(
                            it ->
                                    workloads.add(
                                            Misspoken.oneOf(
                                                    "workload",
                                                    it.group(),
                                                    List.of(Workload.values()))));
        }
    }

    private static Duration time(String text) {
        return GoDuration.parse(text.replace(" ", "").toLowerCase(Locale.ROOT))
                .filter(it -> !it.isNegative())
                .orElseThrow(
                        () ->
                                new Misspoken(
                                        "at %s: use a time such as 10s or 1m30s".formatted(text)));
    }
}
