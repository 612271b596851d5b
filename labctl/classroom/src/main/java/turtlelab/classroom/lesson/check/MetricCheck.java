package turtlelab.classroom.lesson.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import turtlelab.common.client.MetricSample;

/** The check of a metric's rounded sum, at the named node or else at every running one. */
final class MetricCheck {

    static final CheckDefinition DEFINITION = CheckDefinition.state(ClauseSyntax.METRIC, MetricCheck::test)
            .measuredBy(MetricCheck::measure)
            .beside("amount");

    /** Nodes that count a defragmentation, or have restarted, as an offline one requires. */
    static final CheckDefinition DEFRAGMENTED = CheckDefinition.state(
                    ClauseSyntax.AMOUNT, MetricCheck::testDefragmented)
            .measuredBy((lab, _) -> measure(lab, _ -> List.of(MetricCheck.DEFRAGS)));

    private static final String DEFRAGS = "etcd_disk_backend_defrag_duration_seconds_count";
    private static final Pattern SELECTOR = Pattern.compile("(\\w+)(?:\\{(\\w+)=\"(.*)\"})?");

    private MetricCheck() {}

    private static Map<String, ?> measure(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new HashMap<String, Long>();
        for (var node : lab.nodes()) {
            var text = lab.metrics(node).orElse("");
            for (var selector : values.apply(CheckKeyword.METRIC)) {
                sum(text, selector).ifPresent(it -> facts.put(LabFact.METRIC.key(node, selector), it));
            }
        }
        return facts;
    }

    private static Optional<Long> sum(String text, String selector) {
        var parts = SELECTOR.matcher(selector).results().findFirst().orElseThrow();
        var samples = MetricSample.parse(text, parts.group(1));
        double sum = 0;
        for (var sample : samples) {
            if (parts.group(2) == null || sample.label(parts.group(2)).equals(parts.group(3))) {
                sum += sample.value();
            }
        }
        return samples.isEmpty() ? Optional.empty() : Optional.of(Math.round(sum));
    }

    private static CheckResult test(CheckContext context, String selector) {
        var lab = context.lab();
        var amount = context.beside(CheckKeyword.AMOUNT);
        var nodes = context.clauses().get(CheckKeyword.NODE).map(List::of).orElse(lab.names(ObservedLab.Node::runs));
        var each = nodes.stream()
                .map(it -> CheckResult.ofNumber(it, lab.fact(LabFact.METRIC, it, selector), amount))
                .toList();
        return new CheckResult(
                !each.isEmpty() && each.stream().allMatch(CheckResult::holds),
                "`"
                        + selector
                        + "` at "
                        + CheckResult.list(
                                each.stream().map(CheckResult::observed).toList()));
    }

    private static CheckResult testDefragmented(CheckContext context, String amount) {
        var names = context.lab().names(node -> isDefragmented(context, node.name()));
        return CheckResult.ofCount("defragmented", names, amount);
    }

    /** A restart resets the count, and may follow an offline defragmentation. */
    private static boolean isDefragmented(CheckContext context, String node) {
        var pid = context.lab().fact(LabFact.PID, node);
        boolean isRestarted = !pid.equals(context.base().fact(LabFact.PID, node));
        return context.lab()
                .fact(LabFact.METRIC, node, DEFRAGS)
                .filter(count -> isRestarted || !count.equals("0"))
                .isPresent();
    }
}
