package turtlelab.classroom.lesson.format;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import turtlelab.classroom.lesson.Line;
import turtlelab.classroom.lesson.check.Call;

/**
 * A parser for solution lines: labctl commands that act on the lab and start no other program.
 */
final class Lines {
    private static final List<String> VERBS =
            List.of(
                    ("up down start stop restart kill pause resume add replace status logs config"
                                    + " doctor fault check time ctl quorum what-if join discovery"
                                    + " dns dns-cluster auto certs incident")
                            .split(" ", -1));
    private static final List<String> SERVICES = List.of("dns serve", "discovery serve");

    /**
 * The etcdctl commands that run a program, never exit, or write files.
 */
    private static final Set<String> OF_CTL =
            Set.of("lock", "elect", "watch", "exec-watch", "make-mirror", "snapshot");

    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|([^\\s'\"]+)");
    private static final Pattern OF_SHELLS = Pattern.compile("[|&;<>`$]");

    private Lines() {}

    static List<Line> all(Part part) {
        return part.items().stream().map(Lines::line).toList();
    }

    static Line.Run service(Part part) {
        var words = words(part);
        if (SERVICES.stream().noneMatch(String.join(" ", words)::startsWith)) {
            throw part.wrong("only `labctl dns serve` and `labctl discovery serve` can serve");
        }
        return new Line.Run(words, false, "");
    }

    private static Line line(Part part) {
        if (part.isText()) {
            return run(part, false, "");
        }
        part.allow(List.of("run", "fails", "until", "input"));
        var kinds = part.keys().stream().filter(it -> !it.equals("input")).toList();
        if (kinds.size() != 1) {
            throw part.wrong("a line has one of run, fails and until");
        }
        var kind = kinds.getFirst();
        var input = part.get("input").ifThere(Part::text).orElse("");
        return kind.equals("until")
                ? new Line.Until(Checks.state(part.get(kind)))
                : run(part.get(kind), kind.equals("fails"), input);
    }

    private static Line.Run run(Part part, boolean fails, String input) {
        var words = words(part);
        if (SERVICES.stream().anyMatch(String.join(" ", words)::startsWith)) {
            throw part.wrong("this command never exits: put it under 'serve' in 'start'");
        }
        var refused = Call.beforeKeys(words).stream().filter(OF_CTL::contains).findFirst();
        if (words.getFirst().equals("ctl") && refused.isPresent()) {
            throw part.wrong("'%s' may reach beyond the lab and is not allowed: remove it".formatted(refused.get()));
        }
        return new Line.Run(words, fails, input);
    }

    private static List<String> words(Part part) {
        var text = part.text();
        var unquoted = text.replaceAll("'[^']*'|\"[^\"]*\"", "");
        if (unquoted.contains("'") || unquoted.contains("\"")) {
            throw part.wrong("a quote is not closed: close it");
        }
        if (OF_SHELLS.matcher(unquoted).find()) {
            throw part.wrong("no shell reads this line: write one command, without | & ; < > $");
        }
        var words =
                WORD.matcher(text)
                        .results()
                        .map(it -> it.group().replaceAll("^['\"]|['\"]$", ""))
                        .toList();
        if (words.size() < 2 || !words.getFirst().equals("labctl")) {
            throw part.wrong("a line is a command of labctl, such as `labctl kill leader`");
        }
        if (!VERBS.contains(words.get(1))) {
            throw part.wrong(BadLesson.unknown("command for a lesson", words.get(1), VERBS));
        }
        if (words.stream().anyMatch(it -> it.matches("--(lab|seat)(=.*)?"))) {
            throw part.wrong("a lesson acts on the learner's lab: leave out --lab and --seat");
        }
        return words.subList(1, words.size());
    }
}
