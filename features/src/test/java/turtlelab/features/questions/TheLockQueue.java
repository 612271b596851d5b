package turtlelab.features.questions;

import net.serenitybdd.screenplay.Question;
import turtlelab.features.abilities.UseATerminal;

/** Questions about a lock's queue: the holder and each waiter have one key. */
public final class TheLockQueue {

    private TheLockQueue() {}

    /** The queue's length; 0 if no node responds. */
    public static Question<Long> at(String lock) {
        return Question.about("how many stand at the lock '%s'".formatted(lock))
                .answeredBy(
                        actor ->
                                UseATerminal.as(actor)
                                        .tryRun("get", lock + "/", "--prefix", "--keys-only")
                                        .map(output -> output.lines().filter(it -> !it.isBlank()))
                                        .map(keys -> keys.count())
                                        .orElse(0L));
    }
}
