package turtlelab.features.questions;

import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.base.Waits;

/** Questions about who holds a lock. The holder's etcdctl prints the lock's key. */
public final class TheLockHolder {

    private TheLockHolder() {}

    public static Question<Boolean> isMe() {
        return Question.about("whether the client holds the lock").answeredBy(TheLockHolder::isMe);
    }

    private static boolean isMe(Actor actor) {
        var output = UseATerminal.as(actor).running(UseATerminal.Task.LOCK).output();
        if (output.contains("Error")) throw new AssertionError(output);
        return output.contains("/");
    }

    /** Whether the actor acquires the lock within this time. */
    public static Question<Boolean> isMeWithin(Duration length) {
        return Question.about("whether the client acquires the lock")
                .answeredBy(actor -> Waits.until(length, () -> isMe(actor)));
    }

    /** The length of a lock's queue, in which the holder and each waiter have one key. */
    public static Question<Long> queueLength(String lock) {
        return Question.about("the length of the lock's queue")
                .answeredBy(actor -> UseTheApi.as(actor).requests().count(lock + "/"));
    }
}
