package turtlelab.features.questions;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.features.abilities.UseATerminal;

/** Questions that compare a watch's events with the cluster's data. */
public final class TheWatchEvents {
    /** The name under which an actor remembers the last revision before its watch. */
    public static final String AFTER_REVISION = "the revision before the watch";

    private static final Pattern MODIFIED = Pattern.compile("(?m)^\"ModRevision\" : (\\d+)");
    private static final Pattern VERSION = Pattern.compile("(?m)^\"Version\" : (\\d+)");

    /** A key with its revisions; the puts of one transaction share a revision. */
    private static final Pattern EVENT = Pattern.compile("(?m)^\"Key\" : .*\\n.*\\n\"ModRevision\".*");

    private TheWatchEvents() {}

    /**
     * Whether the actor received one event per put, in revision order. A key's version counts its
     * puts, so this does not hold for keys that were deleted.
     */
    public static Question<Boolean> areAllReceived(String prefix) {
        return Question.about("every put was received once, in order")
                .answeredBy(actor -> areAllReceived(actor, prefix));
    }

    private static boolean areAllReceived(Actor actor, String prefix) {
        long before = actor.recall(AFTER_REVISION);
        long puts = versions(actor, prefix, 0) - versions(actor, prefix, before);
        var received = numbers(MODIFIED, output(actor));
        if (!received.equals(received.stream().sorted().toList())) {
            throw new AssertionError("the revisions are out of order: " + received);
        }
        var events =
                EVENT.matcher(output(actor)).results().map(MatchResult::group).toList();
        return puts > 0 && events.size() == puts && Set.copyOf(events).size() == puts;
    }

    private static long versions(Actor actor, String prefix, long revision) {
        var keys = UseATerminal.as(actor).run("get", prefix, "--prefix", "--rev=" + revision, "-w", "fields");
        return numbers(VERSION, keys).stream().mapToLong(Long::longValue).sum();
    }

    /** The watch's output so far. */
    public static Question<String> asPrinted() {
        return Question.about("the output of the watch").answeredBy(TheWatchEvents::output);
    }

    private static String output(Actor actor) {
        return UseATerminal.as(actor).running(UseATerminal.Task.WATCH).output();
    }

    private static List<Long> numbers(Pattern field, String text) {
        return field.matcher(text)
                .results()
                .map(it -> Long.valueOf(it.group(1)))
                .toList();
    }
}
