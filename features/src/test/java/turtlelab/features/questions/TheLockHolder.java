package turtlelab.features.questions;

import static turtlelab.features.abilities.UseATerminal.Task.LOCKING;

import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.base.Deadline;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseATerminal;

/** Questions about who holds a lock. The holder's etcdctl prints the lock's key. */
public final class TheLockHolder {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private TheLockHolder() {}

    public static Question<Boolean> isMe() {
        return Question.about("who asked holds the lock").answeredBy(TheLockHolder::isMe);
    }

    private static boolean isMe(Actor actor) {
        var output = UseATerminal.as(actor).running(LOCKING).output();
        if (output.contains("Error")) throw new AssertionError(output);
        return output.contains("/");
    }

    /** Whether the actor does not acquire the lock for this long. */
    public static Question<Boolean> isNotMeFor(Duration length) {
        return Question.about("who asked waits for " + length)
                .answeredBy(
                        actor -> {
                            var time = RunTheLab.as(actor).lab().live().time();
                            try {
                                return !Deadline.in(length, time)
                                        .await(POLL_INTERVAL, () -> isMe(actor));
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                                return false;
                            }
                        });
    }
}
