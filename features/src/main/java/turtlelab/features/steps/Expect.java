package turtlelab.features.steps;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import org.hamcrest.Matcher;
import turtlelab.features.base.Waits;

/** Checks of a question's answer, at once or within a time limit. */
public final class Expect {

    private Expect() {}

    /** Fails the step itself; Serenity's report would fold away the message of a consequence. */
    public static <T> void that(Actor actor, Question<T> question, Matcher<? super T> expected) {
        var answer = question.answeredBy(actor);
        if (expected.matches(answer)) {
            return;
        }
        if (answer instanceof Boolean isTrue) {
            throw new AssertionError(question.getSubject()
                    + (isTrue ? ": expected no, but it was yes" : ": expected yes, but it was no"));
        }
        var wanted = expected.toString()
                .replaceFirst("^is ", "")
                .replaceFirst("^an empty collection$", "none")
                .replaceFirst("^a collection with size ", "exactly ")
                .replaceFirst("<(\\d+)L>$|<(\\w+)>$", "$1$2");
        var found = answer instanceof String ? "\"" + answer + "\"" : String.valueOf(answer);
        throw new AssertionError("%s: expected %s, but it was %s".formatted(question.getSubject(), wanted, found));
    }

    /**
     * Polls until the answer matches in time. Unlike Serenity's {@code eventually}, Ctrl-C ends it.
     */
    public static <T> void within(Duration limit, Actor actor, Question<T> question, Matcher<? super T> expected) {
        Waits.inTime(limit, () -> poll(limit, actor, question, expected));
    }

    private static <T> void poll(Duration limit, Actor actor, Question<T> question, Matcher<? super T> expected) {
        var last = new AtomicReference<Supplier<T>>();
        var _ = Waits.until(limit, () -> {
            try {
                var answer = question.answeredBy(actor);
                last.set(() -> answer);
                return expected.matches(answer);
            } catch (AssertionError e) { // a request failed; the next may not
                last.set(() -> {
                    throw e;
                });
                return false;
            }
        });
        that(
                actor,
                Question.about(question.getSubject())
                        .answeredBy(_ -> Objects.requireNonNull(last.get()).get()),
                expected);
    }
}
