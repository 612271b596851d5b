package turtlelab.features.runner;

import io.cucumber.core.backend.Backend;
import io.cucumber.core.backend.BackendProviderService;
import io.cucumber.core.backend.Container;
import io.cucumber.core.backend.Glue;
import io.cucumber.core.backend.Lookup;
import io.cucumber.core.backend.Snippet;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Cucumber backend that defines the other spellings of each step: cluster for lab, node or member
 * for turtle, and its time at the end.
 */
public final class StepSpellings implements BackendProviderService {
    private static final Pattern LEADING_TIME = Pattern.compile("(within \\{limit}|for \\{duration}) (.*)");
    private static final Pattern LAB = Pattern.compile("\\blab\\b");
    private static final Pattern TURTLE = Pattern.compile("(?<!\\{)\\bturtle\\b");

    /** A pattern, and whether the method's first parameter comes last in it. */
    record Spelling(String pattern, boolean isTimeLast) {}

    /** The spellings of a pattern, without itself. */
    static List<Spelling> of(String pattern) {
        var spellings = new LinkedHashSet<Spelling>();
        for (var lab : List.of("lab", "cluster")) {
            for (var turtle : List.of("turtle", "node", "member")) {
                var worded =
                        TURTLE.matcher(LAB.matcher(pattern).replaceAll(lab)).replaceAll(turtle);
                spellings.add(new Spelling(worded, false));
                var time = LEADING_TIME.matcher(worded);
                if (time.matches()) {
                    spellings.add(new Spelling(time.group(2) + " " + time.group(1), true));
                }
            }
        }
        spellings.remove(new Spelling(pattern, false));
        return List.copyOf(spellings);
    }

    @Override
    public Backend create(Lookup lookup, Container container, Supplier<ClassLoader> classLoader) {
        return new SpellingBackend(lookup);
    }

    private record SpellingBackend(Lookup lookup) implements Backend {
        @Override
        public void loadGlue(Glue glue, List<URI> gluePaths) {
            StepCatalog.methods()
                    .forEach(method -> StepCatalog.patterns(method).stream()
                            .flatMap(it -> of(StepCatalog.withoutKeyword(it)).stream())
                            .forEach(it -> glue.addStepDefinition(new RespeltStep(it, method, lookup))));
        }

        @Override
        public void buildWorld() {}

        @Override
        public void disposeWorld() {}

        /** Cucumber's Java backend suggests the snippets. */
        @Override
        public @Nullable Snippet getSnippet() {
            return null;
        }
    }
}
