package turtlelab.features.questions;

import java.time.Duration;
import java.util.Optional;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.RangeQuery;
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
        var request = UseATerminal.as(actor).running(UseATerminal.Task.LOCK);
        if (request.isStopped()) {
            throw new IllegalStateException("this client has released the lock, or crashed");
        }
        var output = request.output();
        if (output.contains("Error")) {
            throw new AssertionError(output);
        }
        var key = output.lines().filter(it -> it.contains("/")).findFirst();
        // Without a response from the cluster, the client's own belief counts.
        return key.isPresent()
                && UseTheApi.as(actor)
                        .requests()
                        .race(Duration.ZERO, it -> it.get(RangeQuery.of(key.get())))
                        .toOptional()
                        .map(Optional::isPresent)
                        .orElse(true);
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
