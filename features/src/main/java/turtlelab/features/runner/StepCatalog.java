package turtlelab.features.runner;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import io.cucumber.plugin.event.PickleStepTestStep;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.WordUtils;
import turtlelab.features.steps.AuthSteps;
import turtlelab.features.steps.CheckerSteps;
import turtlelab.features.steps.CommandSteps;
import turtlelab.features.steps.ConnectionSteps;
import turtlelab.features.steps.FaultSteps;
import turtlelab.features.steps.InvariantSteps;
import turtlelab.features.steps.KvSteps;
import turtlelab.features.steps.LabSteps;
import turtlelab.features.steps.LeaseSteps;
import turtlelab.features.steps.LockSteps;
import turtlelab.features.steps.MemberSteps;
import turtlelab.features.steps.ObligationSteps;
import turtlelab.features.steps.OutageSteps;
import turtlelab.features.steps.OutputSteps;
import turtlelab.features.steps.ProcessSteps;
import turtlelab.features.steps.RecoverySteps;
import turtlelab.features.steps.ScriptSteps;
import turtlelab.features.steps.SnapshotSteps;
import turtlelab.features.steps.StepDoc;
import turtlelab.features.steps.TransactionSteps;
import turtlelab.features.steps.UsageSteps;
import turtlelab.features.steps.V2Steps;
import turtlelab.features.steps.WatchSteps;

/** The list of the library's steps, read from their annotations. */
final class StepCatalog {
    private static final List<Class<?>> LIBRARY = List.of(
            LabSteps.class,
            KvSteps.class,
            TransactionSteps.class,
            WatchSteps.class,
            LeaseSteps.class,
            LockSteps.class,
            FaultSteps.class,
            MemberSteps.class,
            SnapshotSteps.class,
            AuthSteps.class,
            CheckerSteps.class,
            CommandSteps.class,
            ProcessSteps.class,
            OutputSteps.class,
            ConnectionSteps.class,
            OutageSteps.class,
            UsageSteps.class,
            RecoverySteps.class,
            ObligationSteps.class,
            InvariantSteps.class,
            ScriptSteps.class,
            V2Steps.class);

    /** The methods by the beginning of their location in Cucumber's events. */
    private static final Map<String, Method> BY_LOCATION =
            methods().collect(Collectors.toMap(it -> it.getDeclaringClass().getName() + "." + it.getName(), it -> it));

    private StepCatalog() {}

    /** The library's method for a step; empty for a user's own step, or an undefined one. */
    static Optional<Method> findMethod(PickleStepTestStep step) {
        return Optional.ofNullable(step.getCodeLocation()).map(it -> BY_LOCATION.get(it.split("\\(", 2)[0]));
    }

    static boolean has(PickleStepTestStep step, StepDoc.Trait trait) {
        return findMethod(step)
                .filter(it -> List.of(doc(it).traits()).contains(trait))
                .isPresent();
    }

    /**
     * A documented step.
     *
     * @param patterns each with its usual keyword
     */
    record Step(String topic, List<String> patterns, String description) {}

    static List<Step> steps() {
        return methods()
                .map(it -> new Step(doc(it.getDeclaringClass()).value(), patterns(it), doc(it).value()))
                .toList();
    }

    static String text(List<Step> steps) {
        var text = new StringBuilder();
        var topic = "";
        for (var step : steps) {
            if (!step.topic().equals(topic)) {
                text.append(topic.isEmpty() ? "" : "\n").append(step.topic()).append(":\n");
                topic = step.topic();
            }
            step.patterns().forEach(it -> text.append("  ").append(it).append('\n'));
            text.append("      ")
                    .append(WordUtils.wrap(step.description(), 74, "\n      ", false))
                    .append('\n');
        }
        return text.toString();
    }

    static Stream<Method> methods() {
        return LIBRARY.stream()
                .flatMap(type -> Stream.of(type.getMethods())
                        .filter(it -> it.isAnnotationPresent(StepDoc.class))
                        .sorted(Comparator.comparingInt(it -> doc(it).order())));
    }

    private static StepDoc doc(AnnotatedElement element) {
        return Objects.requireNonNull(element.getAnnotation(StepDoc.class));
    }

    /** Whether Cucumber's location of a step definition is in the library. */
    static boolean isOurs(String codeLocation) {
        return codeLocation.startsWith(StepDoc.class.getPackageName() + ".");
    }

    static String withoutKeyword(String pattern) {
        return pattern.substring(pattern.indexOf(' ') + 1);
    }

    static List<String> patterns(Method method) {
        return Stream.of(
                        Stream.of(method.getAnnotationsByType(Given.class)).map(it -> "Given " + it.value()),
                        Stream.of(method.getAnnotationsByType(When.class)).map(it -> "When " + it.value()),
                        Stream.of(method.getAnnotationsByType(Then.class)).map(it -> "Then " + it.value()))
                .flatMap(it -> it)
                .toList();
    }
}
