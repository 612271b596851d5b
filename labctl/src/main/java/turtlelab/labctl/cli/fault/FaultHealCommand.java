package turtlelab.labctl.cli.fault;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.IdleNodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl fault heal}. */
@Command(
        name = "heal",
        header = "Heal faults, and bring their nodes back.",
        description = "Killed nodes start and paused ones resume; a node whose files were damaged is wiped,"
                + " and rejoins as a new member. A single active fault needs no number."
                + " An incident's faults are hidden, so you must name their kind and node.",
        footer = {
            "%nExamples:",
            "  labctl fault heal 2",
            "  labctl fault heal delay turtle1",
            "  labctl fault heal --all"
        })
final class FaultHealCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "FAULT",
            description = "Numbers, as `labctl fault list` shows them; or a kind and a node.")
    private List<String> args = List.of();

    @Option(names = "--all", description = "Heal all faults.")
    private boolean all;

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        if (args.equals(List.of("all"))) {
            all = true;
            args = List.of();
        }
        var filter = isByName() ? named(lab) : numbered(new FaultStore(lab.faultDaemon()).read());
        if (lab.faultDaemon().hasDied()) {
            lab.faultDaemon().ensureRunning();
        }
        List<Fault> healed;
        try (var progress = options.session().progress("`labctl fault heal --all` continues.")) {
            healed = LabProvider.of(lab, progress).faults().heal(filter);
        }
        var out = options.session().streams().out();
        healed.forEach(it -> out.printf("fault %d is healed: %s%n", it.id(), it.words()));
        if (healed.isEmpty()) {
            out.println(isByName() ? "No such fault is active." : "Nothing was left to heal.");
        }
        var idle = IdleNodes.find(lab).describe();
        if (!idle.isEmpty()) {
            var err = options.session().streams().err();
            err.println("Healing undoes faults, but not the commands kill, stop and pause.");
            idle.forEach(err::println);
        }
        return ExitCodes.OK;
    }

    private boolean isByName() {
        return !args.stream().allMatch(it -> it.matches("[-+]?[0-9]{1,9}"));
    }

    private Predicate<Fault> named(LiveLab lab) throws InterruptedException {
        if (all || args.size() != 2) {
            throw OptionValues.invalid(
                    "name numbers of `labctl fault list`, or one kind and one node: `labctl fault heal delay turtle1`");
        }
        var kind = FaultKind.parse(args.getFirst());
        var name = args.getLast();
        var selector = new NodeArguments(lab, options.session()).selector();
        var targets = new ClientEndpoints(lab).names().contains(name)
                ? List.of(name)
                : selector.select(List.of(name)).stream().map(NodeSpec::name).toList();
        // An incident is solved by finding its node, so a group must not heal a hidden fault.
        return it -> it.kind() == kind
                && (targets.size() == 1 || !it.hidden())
                && targets.stream().anyMatch(it::targets);
    }

    private Predicate<Fault> numbered(FaultStore.Contents state) {
        var ids = args.stream().map(Integer::valueOf).toList();
        long listed = state.faults().stream().filter(it -> !it.hidden()).count();
        if (!all && ids.isEmpty() && listed > 1) {
            throw OptionValues.invalid("several faults are active: name one of `labctl fault list`, or pass --all");
        }
        for (int id : ids) {
            if (id < 1 || id > state.lastId()) {
                throw OptionValues.invalid("there was never a fault %d: see `labctl fault list`".formatted(id));
            }
        }
        return it -> !it.hidden() && (all || ids.isEmpty() || ids.contains(it.id()));
    }
}
