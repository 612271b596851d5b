package turtlelab.classroom.lesson.format;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.check.RecordedCommand;

/** A parser for solution lines: labctl commands that act on the lab and start no other program. */
final class LessonLineParser {
    private static final List<String> COMMANDS =
            List.of(
                    ("up down start stop restart kill pause resume add replace status logs config"
                                    + " doctor fault check time ctl quorum what-if join discovery"
                                    + " dns dns-cluster auto certs incident")
                            .split(" ", -1));
    private static final List<String> SERVICES = List.of("dns serve", "discovery serve");

    /** The etcdctl commands that run a program, never exit, or write files. */
    private static final Set<String> FORBIDDEN_CTL =
            Set.of("lock", "elect", "watch", "exec-watch", "make-mirror", "snapshot");

    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|([^\\s'\"]+)");
    private static final Pattern SHELL_SYNTAX = Pattern.compile("[|&;<>`$]");

    private LessonLineParser() {}

    static List<LessonLine> all(LessonYaml yaml) {
        return yaml.items().stream().map(LessonLineParser::line).toList();
    }

    static LessonLine.Run service(LessonYaml yaml) {
        var args = args(yaml);
        if (SERVICES.stream().noneMatch(String.join(" ", args)::startsWith)) {
            throw yaml.error("only `labctl dns serve` and `labctl discovery serve` can serve");
        }
        return new LessonLine.Run(args, false, "");
    }

    private static LessonLine line(LessonYaml yaml) {
        if (yaml.isText()) {
            return run(yaml, false, "");
        }
        yaml.allow(List.of("run", "fails", "until", "input"));
        var kinds = yaml.keys().stream().filter(it -> !it.equals("input")).toList();
        if (kinds.size() != 1) {
            throw yaml.error("a line has one of run, fails and until");
        }
        var kind = kinds.getFirst();
        var input = yaml.get("input").map(LessonYaml::text).orElse("");
        return kind.equals("until")
                ? new LessonLine.Until(ConditionParser.state(yaml.get(kind)))
                : run(yaml.get(kind), kind.equals("fails"), input);
    }

    private static LessonLine.Run run(LessonYaml yaml, boolean fails, String input) {
        var args = args(yaml);
        if (SERVICES.stream().anyMatch(String.join(" ", args)::startsWith)) {
            throw yaml.error("this command never exits: put it under 'serve' in 'start'");
        }
        var refused =
                RecordedCommand.beforeKeys(args).stream()
                        .filter(FORBIDDEN_CTL::contains)
                        .findFirst();
        if (args.getFirst().equals("ctl") && refused.isPresent()) {
            throw yaml.error(
                    "'%s' may reach beyond the lab and is not allowed: remove it"
                            .formatted(refused.get()));
        }
        return new LessonLine.Run(args, fails, input);
    }

    private static List<String> args(LessonYaml yaml) {
        var text = yaml.text();
        var unquoted = text.replaceAll("'[^']*'|\"[^\"]*\"", "");
        if (unquoted.contains("'") || unquoted.contains("\"")) {
            throw yaml.error("a quote is not closed: close it");
        }
        if (SHELL_SYNTAX.matcher(unquoted).find()) {
            throw yaml.error("no shell reads this line: write one command, without | & ; < > $");
        }
        var args =
                WORD.matcher(text)
                        .results()
                        .map(it -> it.group().replaceAll("^['\"]|['\"]$", ""))
                        .toList();
        if (args.size() < 2 || !args.getFirst().equals("labctl")) {
            throw yaml.error("a line is a command of labctl, such as `labctl kill leader`");
        }
        if (!COMMANDS.contains(args.get(1))) {
            throw yaml.error(
                    InvalidLessonException.unknown("command for a lesson", args.get(1), COMMANDS));
        }
        if (args.stream().anyMatch(it -> it.matches("--(lab|seat)(=.*)?"))) {
            throw yaml.error("a lesson acts on the learner's lab: leave out --lab and --seat");
        }
        return args.subList(1, args.size());
    }
}
