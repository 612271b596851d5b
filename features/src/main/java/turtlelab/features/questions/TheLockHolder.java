package turtlelab.features.questions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.base.Json;
import turtlelab.common.client.RangeQuery;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.base.Waits;

/** Questions about who holds a lock. The holder's etcdctl prints the lock's key as JSON, and exits if it fails. */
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
        if (request.hasExited()) {
            throw new AssertionError("the request for the lock has failed: " + request.output());
        }
        var key = grantedKey(request.output());
        // Without a response from the cluster, the client's own belief counts.
        return key.isPresent()
                && UseTheApi.as(actor)
                        .requests()
                        .race(Duration.ZERO, it -> it.get(RangeQuery.of(key.get())))
                        .toOptional()
                        .map(Optional::isPresent)
                        .orElse(true);
    }

    /** The output may also have warnings, and a last line that is still incomplete. */
    private static Optional<String> grantedKey(String output) {
        var lines = output.substring(0, output.lastIndexOf('\n') + 1).lines();
        for (var line : lines.filter(it -> it.startsWith("{")).toList()) {
            try {
                var key = Json.read(line).at("/kvs/0/key");
                if (key.isTextual()) {
                    return Optional.of(new String(key.binaryValue(), UTF_8));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Optional.empty();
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
