package turtlelab.features.tasks;

import static turtlelab.features.abilities.UseATerminal.Task.WATCHING;

import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.questions.TheWatchEvents;

/** Tasks that start watches. */
public final class WatchKeys {

    private WatchKeys() {}

    /** Watches for changes after the latest revision, on any node. */
    public static Performable fromNow(String prefix) {
        return Task.where(
                "{0} watches '%s'".formatted(prefix),
                actor -> watch(actor, prefix, TheWatchEvents.newestRevision(actor) + 1));
    }

    /** Watches from the first revision. */
    public static Performable fromTheBeginning(String prefix) {
        return Task.where(
                "{0} watches '%s' from the beginning".formatted(prefix),
                actor -> watch(actor, prefix, 1));
    }

    private static void watch(Actor actor, String prefix, long start) {
        var from = "--rev=" + start;
        UseATerminal.as(actor).begin(WATCHING, "watch", prefix, "--prefix", from, "-w", "fields");
    }

    /** Compacts up to the latest revision. */
    public static Performable compactHistory() {
        return Task.where(
                "{0} compacts the past",
                actor ->
                        UseATerminal.as(actor)
                                .run(
                                        "compaction",
                                        String.valueOf(TheWatchEvents.newestRevision(actor))));
    }
}
