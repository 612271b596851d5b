package turtlelab.features.tasks;

import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseATerminal;

/** Tasks that start watches and compact the history. */
public final class WatchKeys {

    private WatchKeys() {}

    /** Watches for changes after the latest revision, on any node. */
    public static Performable fromNow(String prefix) {
        return Task.where(
                "{0} starts a watch",
                (Actor actor) -> watch(
                        actor, prefix, RunTheLab.as(actor).lab().operator().revision()));
    }

    public static Performable fromTheScenarioStart(String prefix) {
        return Task.where(
                "{0} starts a watch in the past",
                (Actor actor) -> watch(actor, prefix, RunTheLab.as(actor).lab().startRevision()));
    }

    private static void watch(Actor actor, String prefix, long after) {
        UseATerminal.as(actor).beginWatch(prefix, after);
    }

    /** Compacts up to the latest revision. */
    public static Performable compactHistory() {
        return LabOperation.task(
                "{0} compacts the history",
                lab -> {
                    long revision = lab.operator().revision();
                    lab.operator().updateOnce(it -> it.keys().compact(revision));
                });
    }
}
