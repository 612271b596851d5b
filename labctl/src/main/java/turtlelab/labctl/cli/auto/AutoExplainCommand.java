package turtlelab.labctl.cli.auto;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.common.base.Json;
import turtlelab.common.membership.auto.DecisionLogEntry;
import turtlelab.labctl.auto.AutoClusterClient.Snapshot;
import turtlelab.labctl.auto.HostRow;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto explain}. */
@Command(
        name = "explain",
        header = "Show the leader's next step or what it waits for, with the quorum calculation.",
        footer = {"%nExample:", "  labctl auto explain"})
final class AutoExplainCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final AutoOptions options = new AutoOptions();

    @Override
    public Integer call() throws InterruptedException {
        var explanation = Explanation.of(options.cluster(lab).snapshot());
        if (options.json()) {
            run.print(Json.write(explanation));
        } else {
            explanation.lines().forEach(run::print);
        }
        return ExitCodes.OK;
    }

    /**
     * The output of the command.
     *
     * @param sums the quorum arithmetic of the voting members
     * @param from the key that sets the desired size; empty for the default
     * @param hosts host names by state
     * @param step the leader's next step; empty if no leader has decided yet
     */
    private record Explanation(
            String sums,
            int wanted,
            String from,
            String ignored,
            String hint,
            Map<String, List<String>> hosts,
            String step,
            String why,
            long term,
            String guard) {
        static Explanation of(Snapshot snapshot) {
            var size = snapshot.state().size();
            var decision = snapshot.decision().orElse(new DecisionLogEntry(0, 0, "", "", 0, 0, ""));
            return new Explanation(
                    snapshot.status().voters().toString(),
                    size.wanted(),
                    size.key(),
                    size.error().orElse(""),
                    size.hint().orElse(""),
                    snapshot.hosts().stream()
                            .collect(Collectors.groupingBy(
                                    HostRow::state,
                                    TreeMap::new,
                                    Collectors.mapping(HostRow::name, Collectors.toList()))),
                    decision.did(),
                    decision.why(),
                    decision.term(),
                    decision.guard());
        }

        List<String> lines() {
            var lines = new ArrayList<String>();
            lines.add("members: " + sums);
            lines.add("wanted: %d, from %s".formatted(wanted, name(from)));
            lines.add(ignored.isEmpty() ? "" : "ignored: " + ignored);
            lines.add(hint.isEmpty() ? "" : "hint: " + hint);
            lines.add("hosts: " + formatHosts());
            lines.add(
                    step.isEmpty()
                            ? "no leader has made a decision yet"
                            : "step: %s, since %s (term %d)".formatted(step, why, term));
            lines.add(guard.isEmpty() ? "" : "guard: " + guard);
            lines.removeIf(String::isEmpty);
            return lines;
        }

        private static String name(String key) {
            return key.isEmpty() ? "the default" : key;
        }

        /** Such as {@code h1, h2 (member), h3 (volunteer)}. */
        private String formatHosts() {
            return hosts.entrySet().stream()
                    .map(it -> "%s (%s)".formatted(String.join(", ", it.getValue()), it.getKey()))
                    .collect(Collectors.joining(", "));
        }
    }
}
