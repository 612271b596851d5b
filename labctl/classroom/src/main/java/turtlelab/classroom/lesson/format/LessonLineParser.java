package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.LabOperation;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.check.CheckKeyword;

/** A parser for a lesson's commands. It knows a few shell idioms, but no shell ever reads them. */
public final class LessonLineParser {

    private static final Pattern PIPED = Pattern.compile("printf '([^'%]*)' \\| (.*)");
    private static final Pattern CURL =
            Pattern.compile("curl -s (\\S+/(?:metrics|health|version))(?: \\| grep (\\w+))?");

    private static final List<String> KINDS =
            List.of("run", "fails", "until", "background", "answer", "input", "input-kb");
    private static final int MAX_INPUT_KB = 2000;
    private static final int MAX_TIMES = 10_000;

    private LessonLineParser() {}

    /** Parses a command in a step's text; empty if a lesson may not run it. */
    public static Optional<LessonLine> ofText(String text, CommandCheck commands) {
        try {
            return Optional.of(parseText(text, commands));
        } catch (RefusedLineException _) {
            return Optional.empty();
        }
    }

    /**
     * Parses a command in a step's text.
     *
     * @throws RefusedLineException if a lesson may not run it
     */
    public static LessonLine parseText(String text, CommandCheck commands) {
        return parse(text, false, "", commands);
    }

    static List<LessonLine> all(LessonYaml yaml) {
        return yaml.items().stream().map(LessonLineParser::line).toList();
    }

    static LessonLine.Run service(LessonYaml yaml) {
        if (!yaml.text().matches("labctl +(dns|discovery) +serve.*")) {
            throw yaml.error("only `labctl dns serve` and `labctl discovery serve` can serve");
        }
        yaml.validate(() -> yaml.commands().check(args(yaml.text())));
        return new LessonLine.Run(args(yaml.text()), false, "");
    }

    private static LessonLine line(LessonYaml yaml) {
        if (yaml.isText()) {
            return command(yaml, "run", "");
        }
        var known = new ArrayList<>(KINDS);
        for (var operation : LabOperation.values()) {
            if (yaml.keys().contains(operation.toString())) {
                return operation(yaml, operation);
            }
            known.add(operation.toString());
        }
        yaml.allow(known);
        var kinds = yaml.keys().stream().filter(it -> !it.startsWith("input")).toList();
        if (kinds.size() != 1) {
            throw yaml.error("a line has one of run, fails, until, background and answer");
        }
        var kind = kinds.getFirst();
        return switch (kind) {
            case "until" -> new LessonLine.Until(ConditionParser.state(yaml.get(kind)));
            case "answer" -> new LessonLine.Answer(yaml.get(kind).text());
            default -> command(yaml.get(kind), kind, input(yaml));
        };
    }

    private static LessonLine operation(LessonYaml yaml, LabOperation kind) {
        yaml.allow(kind.takesCount() ? List.of(kind.toString(), "times") : List.of(kind.toString()));
        if (kind.needsShop() && !yaml.isInIncident()) {
            throw yaml.error("only an incident has a shop: remove '%s'".formatted(kind));
        }
        var subject = yaml.get(kind.toString());
        return new LessonLine.Operation(
                kind,
                kind.takesKey() ? subject.text() : ConditionParser.valid(CheckKeyword.NODE, subject),
                yaml.get("times").map(it -> it.number(1, MAX_TIMES)).orElse(1));
    }

    private static String input(LessonYaml yaml) {
        return yaml.get("input").map(LessonYaml::text).orElse("")
                + "x"
                        .repeat(yaml.get("input-kb")
                                .map(it -> 1000 * it.number(1, MAX_INPUT_KB))
                                .orElse(0));
    }

    private static LessonLine command(LessonYaml yaml, String kind, String input) {
        try {
            var line = parse(
                    yaml.text() + (kind.equals("background") ? " &" : ""),
                    kind.equals("fails"),
                    input,
                    yaml.commands());
            if (line instanceof LessonLine.Background && yaml.isInIncident()) {
                throw yaml.error("an incident has no background client but its shop: remove it");
            }
            return line;
        } catch (RefusedLineException e) {
            throw yaml.error(String.valueOf(e.getMessage()));
        }
    }

    private static LessonLine parse(String text, boolean fails, String input, CommandCheck commands) {
        var curl = CURL.matcher(text);
        if (curl.matches() && !fails) {
            LessonScope.UNEXPANDED.checkAddresses(curl.group(1));
            return new LessonLine.HttpGet(curl.group(1), Objects.requireNonNullElse(curl.group(2), ""));
        }
        var piped = PIPED.matcher(text);
        if (piped.matches() && input.isEmpty()) {
            return parse(piped.group(2), fails, piped.group(1).replace("\\n", "\n"), commands);
        }
        var run = new LessonLine.Run(args(text.replaceAll("^time | &$", "")), fails, input);
        boolean isClient = run.command().matches("ctl|etcdctl");
        boolean inBackground = text.endsWith(" &");
        if (commands.check(run.args()) && !inBackground) {
            throw new RefusedLineException(
                    "this command never exits: put it under " + (isClient ? "'background'" : "'serve' in 'start'"));
        }
        if (inBackground && !isClient) {
            throw new RefusedLineException("only etcdctl and `labctl ctl` run in the background");
        }
        return inBackground
                ? new LessonLine.Background(run)
                : text.startsWith("time ") ? new LessonLine.Timed(run) : run;
    }

    private static List<String> args(String text) {
        var args = ShellTokenizer.splitLessonLine(text.replaceFirst("^\\{etcdutl}", "etcdutl"));
        if (args.size() > 1 && ParsedCommand.CLIENTS.contains(args.getFirst())) {
            return args;
        }
        if (args.size() < 2 || !args.getFirst().equals("labctl")) {
            throw new RefusedLineException("a line is a command of labctl, etcdctl, etcdutl or kubectl");
        }
        return args.subList(1, args.size());
    }
}
