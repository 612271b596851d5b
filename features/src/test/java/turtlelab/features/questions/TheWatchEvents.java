package turtlelab.features.questions;

import static turtlelab.features.abilities.UseATerminal.Task.WATCHING;

import java.util.List;
import java.util.regex.Pattern;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.fixture.ScenarioTimeouts;

/** Questions that compare a watch's events with the cluster's data. */
public final class TheWatchEvents {

    private static final Pattern MODIFIED = Pattern.compile("\"ModRevision\" : (\\d+)");
    private static final Pattern VERSION = Pattern.compile("\"Version\" : (\\d+)");
    private static final Pattern REVISION = Pattern.compile("\"Revision\" : (\\d+)");

    private TheWatchEvents() {}

    /**
     * Whether the actor received one event per change, in revision order. For keys that were only
     * put, the version is the number of changes.
     */
    public static Question<Boolean> areAllReceived(String prefix) {
        return Question.about("all changes under '" + prefix + "' are told, once and in order")
                .answeredBy(actor -> areAllReceived(actor, prefix));
    }

    private static boolean areAllReceived(Actor actor, String prefix) {
        var terminal = UseATerminal.as(actor);
        var held = terminal.run("get", prefix, "--prefix", "-w", "fields");
        long happened = numbers(VERSION, held).stream().mapToLong(Long::longValue).sum();
        var told = numbers(MODIFIED, terminal.running(WATCHING).output());
        if (!told.equals(told.stream().distinct().sorted().toList())) {
            throw new AssertionError("not once and in order: " + told);
        }
        return happened > 0 && told.size() == happened;
    }

    /** The watch's output so far. */
    public static Question<String> asPrinted() {
        return Question.about("what the watch tells")
                .answeredBy(actor -> UseATerminal.as(actor).running(WATCHING).output());
    }

    /** The revision of the newest change of any key. */
    public static long newestRevision(Actor actor) {
        // It may be the first call of a run, which loads all of gRPC while daemons start.
        var slowly = "--command-timeout=" + ScenarioTimeouts.ofSeconds(18).toSeconds() + "s";
        var answer = UseATerminal.as(actor).run("get", "none", "-w", "fields", slowly);
        return numbers(REVISION, answer).getFirst();
    }

    private static List<Long> numbers(Pattern field, String text) {
        return field.matcher(text).results().map(it -> Long.valueOf(it.group(1))).toList();
    }
}
