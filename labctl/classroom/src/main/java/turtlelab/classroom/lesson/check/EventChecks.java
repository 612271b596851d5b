package turtlelab.classroom.lesson.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/** The checks of requests, commands, answers and log lines. */
final class EventChecks {

    private static final int MAX_REQUESTS = 3;

    /** The name before a value that was copied from an output: {@code prevLogIndex=} or {@code "Revision" : }. */
    private static final Pattern FIELD_NAME = Pattern.compile("^\"?[A-Za-z_]+\"? *[=:] *");

    private EventChecks() {}

    /** A test with nothing to tell about what was observed instead. */
    static CheckDefinition.Test silently(BiPredicate<CheckContext, String> test) {
        return (context, value) -> CheckResult.of(test.test(context, value));
    }

    static CheckResult testLogged(CheckContext context, String text) {
        var node = context.beside(CheckKeyword.NODE);
        return new CheckResult(
                context.lab().fact(LabFact.LOGGED, node, text).isPresent(), "no such line in the log of " + node);
    }

    /** Compares with the answer that was right when the participant gave theirs. */
    static CheckResult testAnswered(CheckContext context, String rightNow) {
        var right = new LessonPlaceholders(context.lab(), context.placeholders().values())
                .expand(context.beside(CheckKeyword.ANSWERED));
        var latest = context.history().reversed().stream()
                .flatMap(it -> it.call().answer().stream())
                .findFirst();
        return new CheckResult(
                context.command()
                        .answer()
                        .filter(it -> means(context.lab(), it, right))
                        .isPresent(),
                latest.map(it -> "you answered " + CheckResult.quote(it)).orElse("no answer yet"));
    }

    /** etcdctl shows a member by its ID and its endpoint, so these stand for its name. */
    private static boolean means(ObservedLab lab, String answer, String right) {
        var spellings = new ArrayList<>(List.of(right));
        lab.member(right).ifPresent(it -> spellings.add(it.id()));
        lab.node(right)
                .ifPresent(
                        it -> spellings.addAll(List.of(it.client(), it.client().replaceFirst(".*//", ""))));
        var value = FIELD_NAME.matcher(answer).replaceFirst("");
        return spellings.stream().anyMatch(it -> it.equalsIgnoreCase(answer) || it.equalsIgnoreCase(value));
    }

    static CheckResult testRequest(CheckContext context, String kind) {
        var latest = context.history().reversed().stream()
                .map(LessonObservation::request)
                .filter(it -> !it.equals(ServedRequest.NONE))
                .map(ServedRequest::describe)
                .distinct()
                .limit(MAX_REQUESTS)
                .toList();
        return new CheckResult(context.request().is(kind), "latest requests: " + CheckResult.list(latest.reversed()));
    }

    static boolean hasResult(CheckContext context, String outcome) {
        return ClauseSyntax.orNot(outcome, _ -> context.request().ok());
    }

    static boolean hasGuard(CheckContext context, String guard) {
        return context.request().guards().contains(guard);
    }

    static boolean hasRun(CheckContext context, String words) {
        return context.command().has(words);
    }

    static boolean isShortcut(CheckContext context, String unused) {
        return context.command().isShortcut();
    }

    static boolean hasExitCode(CheckContext context, String amount) {
        return Amount.parse(amount).matches(context.command().exit());
    }

    static boolean hasSaid(CheckContext context, String text) {
        return context.command().unwrapped().contains(text);
    }

    static boolean hasWritten(CheckContext context, String outcome) {
        return context.command().isWrite()
                && ClauseSyntax.orNot(outcome, _ -> context.command().exit() == 0);
    }

    static boolean hasRead(CheckContext context, String key) {
        return context.command().has("ctl get " + key);
    }

    static boolean hasReturned(CheckContext context, String value) {
        return context.command().returned(value);
    }

    static boolean isSerializable(CheckContext context, String value) {
        return (context.command().isSerializable() || context.request().isSerializable())
                == Boolean.parseBoolean(value);
    }

    static boolean wasAt(CheckContext context, String value) {
        var node = context.command().at() + context.request().node(); // at most one is set
        return !node.isEmpty() && ClauseSyntax.orNot(value, who -> node.equals(resolve(context, who)));
    }

    private static String resolve(CheckContext context, String who) {
        return switch (who) {
            case "leader" -> context.lab().leader();
            case "writer" ->
                context.history().reversed().stream()
                        .map(LessonObservation::request)
                        .filter(it -> it.is("write") && it.ok())
                        .map(ServedRequest::node)
                        .findFirst()
                        .orElse("");
            default -> who;
        };
    }
}
