package turtlelab.features.runner;

import io.cucumber.messages.types.Envelope;
import io.cucumber.messages.types.GherkinDocument;
import io.cucumber.messages.types.Rule;
import io.cucumber.messages.types.Scenario;
import io.cucumber.messages.types.Step;
import io.cucumber.messages.types.TableCell;
import io.cucumber.messages.types.TableRow;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.features.base.FeatureLocations;

/** A check for placeholders of a Scenario Outline that no column fills. Cucumber leaves them in the step as text. */
record OutlineCheck(FeatureLocations locations, Consumer<String> warning) {
    private static final Pattern PLACEHOLDER = Pattern.compile("<(\\p{L}[\\p{L}\\d _-]*)>");

    void check(Envelope message) {
        var document = message.getGherkinDocument();
        var feature = document.flatMap(GherkinDocument::getFeature);
        if (feature.isEmpty()) {
            return;
        }
        var file = URI.create(document.flatMap(GherkinDocument::getUri).orElseThrow());
        for (var child : feature.get().getChildren()) {
            child.getScenario().ifPresent(it -> checkOutline(file, it));
            for (var ofRule : child.getRule().map(Rule::getChildren).orElse(List.of())) {
                ofRule.getScenario().ifPresent(it -> checkOutline(file, it));
            }
        }
    }

    private void checkOutline(URI file, Scenario outline) {
        for (var examples : outline.getExamples()) {
            var columns = examples.getTableHeader().stream()
                    .flatMap(OutlineCheck::cells)
                    .toList();
            if (!columns.isEmpty()) {
                outline.getSteps().forEach(it -> checkStep(file, it, columns));
            }
        }
    }

    private void checkStep(URI file, Step step, List<String> columns) {
        var parts = new ArrayList<>(List.of(step.getText()));
        step.getDocString().ifPresent(it -> parts.add(it.getContent()));
        step.getDataTable()
                .ifPresent(
                        it -> it.getRows().stream().flatMap(OutlineCheck::cells).forEach(parts::add));
        var text = String.join("\n", parts);
        for (var name : PLACEHOLDER
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .distinct()
                .toList()) {
            boolean isMarkup = text.contains("</" + name + ">");
            if (!columns.contains(name) && !isMarkup) {
                warning.accept("%s: <%s> stays as it is, since the Examples have only the columns %s"
                        .formatted(
                                locations.of(file, step.getLocation().getLine().intValue()),
                                name,
                                String.join(", ", columns)));
            }
        }
    }

    private static Stream<String> cells(TableRow row) {
        return row.getCells().stream().map(TableCell::getValue);
    }
}
