package turtlelab.features.runner;

import io.cucumber.java.en.Then;
import io.cucumber.messages.types.Envelope;
import io.cucumber.messages.types.PickleStepType;
import io.cucumber.plugin.ConcurrentEventListener;
import io.cucumber.plugin.event.EventPublisher;
import io.cucumber.plugin.event.PickleStepTestStep;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.features.steps.StepDoc;

/** A check for actions after {@code Then}, which read as claims but make themselves true. */
final class ClaimCheck implements ConcurrentEventListener {
    /** Pairs of an action's text and the assertion that was probably meant. The first match counts. */
    private static final List<Map.Entry<String, String>> ASSERTIONS = List.of(
            Map.entry("(the process \\S+) is (stopped|killed)", "$1 exits with 0 within 10 seconds"),
            Map.entry("(the process \\S+) is (restarted|resumed)", "$1 is running"),
            Map.entry("the watches of (the process \\S+) .*", "$1 catches up within 10 seconds"),
            Map.entry(".*(the process \\S+) .*", "$1 prints \"...\" since the last fault within 10 seconds"),
            Map.entry("the (lab|cluster) is healed|a healthy .*", "every node is healthy within 10 seconds"),
            Map.entry("(\\S+) is (restarted|resumed)", "$1 is healthy within 10 seconds"),
            Map.entry("(\\S+) is (stopped|killed)", "$1 has exited within 10 seconds"),
            Map.entry("\\S+ (?:has put|puts) (\"[^\"]*\" = \"[^\"]*\").*", "admin reads $1 within 10 seconds"),
            Map.entry("\\S+ (?:has put|puts) (\\d+ keys under .*)", "there are $1"),
            Map.entry("\\S+ deletes (.*)", "admin reads no $1 within 10 seconds"),
            Map.entry("\\S+ holds the lock \"([^\"]*)\".*", "there is 1 key under \"$1/\" within 10 seconds"));

    /** The IDs of the steps that are a Then, or an And after one, in any of Gherkin's languages. */
    private final Set<String> claims = new HashSet<>();

    @Override
    public void setEventPublisher(EventPublisher publisher) {
        publisher.registerHandlerFor(Envelope.class, this::collectClaims);
    }

    /** A step has one ID as parsed, and another in its test case. */
    private void collectClaims(Envelope message) {
        message.getPickle().stream()
                .flatMap(it -> it.getSteps().stream())
                .filter(it -> it.getType().equals(Optional.of(PickleStepType.OUTCOME)))
                .forEach(it -> claims.add(it.getId()));
        message.getTestCase().stream()
                .flatMap(it -> it.getTestSteps().stream())
                .filter(it -> claims.contains(it.getPickleStepId().orElse("")))
                .forEach(it -> claims.add(it.getId()));
    }

    /** Whether it is a step of the library that checks nothing. */
    boolean isAction(PickleStepTestStep step) {
        return StepCatalog.findMethod(step)
                .filter(it -> it.getAnnotationsByType(Then.class).length == 0)
                .isPresent();
    }

    Optional<String> warning(PickleStepTestStep step) {
        if (!claims.contains(step.getId().toString())
                || StepCatalog.has(step, StepDoc.Trait.PLAIN_ACTION)
                || !isAction(step)) {
            return Optional.empty();
        }
        var text = step.getStep().getText();
        return Optional.of("`%s` is an action, and checks nothing: begin it with When, or check with `%s`"
                .formatted(text, findAssertion(text)));
    }

    private static String findAssertion(String action) {
        for (var pair : ASSERTIONS) {
            if (action.matches(pair.getKey())) {
                return action.replaceFirst(pair.getKey(), pair.getValue());
            }
        }
        var assertions = StepCatalog.steps().stream()
                .filter(it -> it.patterns().getFirst().startsWith("Then "))
                .toList();
        return new NearestSteps(assertions).to(action).getFirst();
    }
}
