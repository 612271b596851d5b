package turtlelab.classroom.lesson.format;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.classroom.command.AllowList;
import turtlelab.classroom.command.CommandProfile;
import turtlelab.classroom.command.CommandSyntaxException;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.LessonLine;

/** The allow list as it applies to a lesson's files, before their placeholders have values. */
public final class LessonCommands {
    private static final AllowList LIST = new AllowList(CommandProfile.LESSON, LessonScope.UNEXPANDED);
    private static final int MAX_CACHED = 1000;

    /** The view asks for the commands of a step several times a second. */
    private static final Map<String, Optional<LessonLine>> IN_TEXT = new ConcurrentHashMap<>();

    private LessonCommands() {}

    /** Throws an {@link InvalidLessonException} at the first mistake of a lesson or an incident. */
    public static void validate(RawLesson files) {
        files.validate(LessonCommands::check);
    }

    /** Parses a command in a step's text; empty if a lesson may not run it. */
    public static Optional<LessonLine> ofText(String text) {
        if (IN_TEXT.size() >= MAX_CACHED) {
            IN_TEXT.clear();
        }
        return IN_TEXT.computeIfAbsent(text, it -> LessonLineParser.ofText(it, LessonCommands::check));
    }

    /** Returns why a command in a step's text would get no Run button, or would be rejected by its program. */
    static Optional<String> findProblem(String text) {
        try {
            var _ = LessonLineParser.parseText(text, LessonCommands::checkWithSyntax);
            return Optional.empty();
        } catch (CommandSyntaxException e) {
            return Optional.of("is invalid: " + e.getMessage());
        } catch (RefusedLineException e) {
            return Optional.of("gets no Run button: " + e.getMessage());
        }
    }

    private static boolean checkWithSyntax(List<String> args) {
        boolean isEndless = check(args);
        var _ = ParsedCommand.parse(ParsedCommand.fillPlaceholders(args), Map.of());
        return isEndless;
    }

    private static boolean check(List<String> args) {
        try {
            var command = LIST.check(args, "", Map.of()).command();
            return command.has(CommandTrait.ENDLESS) && !command.flags().containsKey("once");
        } catch (CommandSyntaxException e) {
            // A placeholder may stand where a number belongs, and a lesson may show a mistake on purpose.
            refuseUnknownWords(args, e);
            return false;
        }
    }

    private static void refuseUnknownWords(List<String> args, CommandSyntaxException error) {
        var first = args.getFirst();
        var verbs = LIST.verbsOf("labctl");
        if (!ParsedCommand.CLIENTS.contains(first) && !verbs.contains(first)) {
            throw new RefusedLineException(InvalidLessonException.unknown("command for a lesson", first, verbs));
        }
        if (first.matches("ctl|etcdctl") && args.size() > 1 && !args.get(1).startsWith("-")) {
            var verb = args.get(1);
            if (!verb.equals("hashkv") && LIST.verbsOf("etcdctl").stream().noneMatch(it -> it.startsWith(verb))) {
                throw error;
            }
        }
        for (var arg : args) {
            var flag = arg.split("=", 2)[0];
            if (flag.matches("--.+")
                    && String.valueOf(error.getMessage()).contains(flag)
                    && !AllowList.listsFlag(flag.substring("--".length()))) {
                throw error;
            }
        }
    }
}
