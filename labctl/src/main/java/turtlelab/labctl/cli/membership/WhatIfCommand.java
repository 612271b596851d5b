package turtlelab.labctl.cli.membership;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Json;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.quorum.QuorumCalculation;
import turtlelab.labctl.quorum.QuorumWhatIf;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl what-if}. */
@Command(
        name = "what-if",
        header = "Show what an action would do to the live cluster (a dry run).",
        description = "Probes every member and consults the quorum guard."
                + " Exits with 2 when the cluster would lose its quorum.",
        footer = {
            "%nExamples:",
            "  labctl what-if kill turtle2",
            "  labctl what-if kill leader turtle3",
            "  labctl what-if remove turtle1",
            "  labctl what-if add --learner"
        })
public final class WhatIfCommand implements Callable<Integer> {

    /** The action to evaluate. */
    enum Action {
        kill,
        stop,
        pause,
        remove,
        add
    }

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(index = "0", paramLabel = "ACTION", description = "${COMPLETION-CANDIDATES}.")
    private Action action = Action.kill;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NODE",
            description = NodeArguments.HELP + " None for add.")
    private List<String> names = List.of();

    @Option(names = "--learner", description = "Add as a learner.")
    private boolean learner;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        if (names.isEmpty() != (action == Action.add) || (action == Action.remove && names.size() != 1)) {
            throw OptionValues.invalid("name the nodes: `labctl what-if kill turtle2`, one for remove, none for add");
        }
        var verdict = judge(lab);
        var what = "%s %s".formatted(action, action == Action.add ? "a member" : named());
        var out = options.session().streams().out();
        if (json) {
            out.println(Json.write(ResultJson.of(what, verdict)));
        } else {
            QuorumCalculation.format(what, verdict).forEach(out::println);
        }
        return verdict.allowed() ? ExitCodes.OK : ExitCodes.REFUSED;
    }

    private QuorumVerdict judge(LiveLab lab) throws InterruptedException {
        var provider = LabProvider.of(lab);
        var status = new ClusterProbe(lab).probe();
        if (!status.voters().hasQuorum()) {
            status = new ClusterProbe(lab).examine(); // an election may be under way
        }
        if (status.members().isEmpty()) {
            throw LabException.unavailable(provider.diagnose(status).explain("no node lists the members"));
        }
        if (status.split().isPresent()) {
            return new QuorumVerdict.Refused(
                    status.split().get().cause() + ".",
                    provider.diagnose(status).fix());
        }
        var members = new NodeArguments(lab, options.session()).expandRoles(names);
        if (action == Action.remove && members.size() > 1) {
            throw OptionValues.invalid("'%s' selects %d nodes: name one".formatted(named(), members.size()));
        }
        var verdict = verdict(new QuorumWhatIf(status), members);
        if (verdict instanceof QuorumVerdict.Refused(var sums, var fix)
                && status.reports().stream().anyMatch(NodeReport::isCutOff)) {
            var diagnosis = provider.diagnose(status);
            var causes = diagnosis.findings().stream()
                    .filter(it -> it.isProblem() && it.node().isPresent())
                    .map(it -> " " + it.describe() + ".")
                    .collect(Collectors.joining());
            return new QuorumVerdict.Refused(sums + causes, diagnosis.plan().isEmpty() ? fix : diagnosis.fix());
        }
        return verdict;
    }

    private String named() {
        return String.join(", ", names.stream().distinct().toList());
    }

    /** The JSON output; fields that do not apply are empty. */
    private record ResultJson(String what, boolean allowed, String sums, String warning, String cure) {
        static ResultJson of(String what, QuorumVerdict verdict) {
            return switch (verdict) {
                case QuorumVerdict.Allowed(var sums, var warning) ->
                    new ResultJson(what, true, sums, warning.orElse(""), "");
                case QuorumVerdict.Refused(var sums, var fix) -> new ResultJson(what, false, sums, "", fix);
            };
        }
    }

    private QuorumVerdict verdict(QuorumWhatIf whatIf, List<String> members) {
        return switch (action) {
            case kill, stop, pause -> whatIf.stopping(members);
            case remove -> whatIf.removing(members.getFirst());
            case add -> whatIf.adding(learner);
        };
    }
}
