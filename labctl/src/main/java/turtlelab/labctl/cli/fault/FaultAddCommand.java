package turtlelab.labctl.cli.fault;

import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.Confirmation;
import turtlelab.labctl.cli.support.FaultPrinter;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.QuorumAtRiskException;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.ProgressReporter;

/** {@code labctl fault add}. */
@Command(
        name = "add",
        header = "Inject a fault, in addition to the active ones.",
        description = "`labctl fault list --kinds` shows all kinds. NODES is node names, or leader,"
                + " follower, followers, all, rest. Groups are separated by / or by a quoted |."
                + " The kinds wipe, corrupt-wal, truncate-wal and remove-member cost a node its data.",
        modelTransformer = FaultAddCommand.NegativeAmounts.class,
        footer = {
            "%nExamples:",
            "  labctl fault add partition turtle1 / turtle2,turtle3",
            "  labctl fault add isolate turtle2 --one-way in --for 30s",
            "  labctl fault add delay all 100ms --jitter 20ms",
            "  labctl fault add clock-offset leader -10m",
            "  labctl fault add isolate app    a client of `labctl env --client app`",
            "  labctl fault add break-watches app --change-keys config/"
        })
final class FaultAddCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(arity = "1..*", paramLabel = "ARG", description = "KIND [NODES] [AMOUNT]")
    private List<String> args = List.of();

    @Option(names = "--for", paramLabel = "DURATION", description = "Heal the fault automatically after this long.")
    private @Nullable String length;

    @Option(
            names = "--one-way",
            paramLabel = "in|out",
            description = "Affect only traffic into, or out of, the first group.")
    private @Nullable String direction;

    @Option(
            names = "--jitter",
            paramLabel = "DURATION",
            description = "Vary a delay by up to this much in either direction.")
    private @Nullable String jitter;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "The interval of flap, reset and clock-strobe (default: 2s).")
    private @Nullable String every;

    @Option(names = "--clients", description = "Also affect the clients of the first group.")
    private boolean clients;

    @Option(
            names = "--change-keys",
            paramLabel = "PREFIX",
            description = "Change keys with this prefix during an outage of a CLIENT.")
    private @Nullable String changedPrefix;

    @Option(
            names = "--write-to",
            paramLabel = "PREFIX",
            description = "Make lose-response wait for a write to a key with this prefix.")
    private @Nullable String writtenPrefix;

    @Option(names = "--force", description = "Do not ask before causing quorum loss.")
    private boolean force;

    /** For the setup of an incident. */
    @Option(names = "--hidden", hidden = true)
    private boolean hidden;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Makes {@code -10m} a positional argument; {@link FaultSpec} rejects unknown options. */
    static final class NegativeAmounts implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            command.parser().unmatchedOptionsArePositionalParams(true);
            return command;
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        var spec = FaultSpec.parse(String.join(" ", args)
                + formatOption("for", length)
                + formatOption("one-way", direction)
                + formatOption("jitter", jitter)
                + formatOption("every", every)
                + formatOption("change-keys", changedPrefix)
                + formatOption("write-to", writtenPrefix)
                + (clients ? " --clients" : ""));
        var streams = options.session().streams();
        var provider = LabProvider.of(options.existing(), ProgressReporter.ofNotes(streams.err()::println));
        Fault fault;
        try {
            fault = hidden
                    ? provider.faults().addHidden(spec)
                    : provider.faults().add(spec, force);
        } catch (QuorumAtRiskException e) {
            if (!confirm(e.warning())) {
                throw e;
            }
            fault = provider.faults().add(spec, true);
        }
        streams.out().println(json ? Json.pretty(FaultPrinter.json(fault)) : describe(fault));
        if (fault.kind().effect() == FaultKind.Effect.DAMAGE && !json) {
            boolean hasOthers =
                    2 * fault.nodes().size() < options.existing().spec().nodes().size();
            var next = hasOthers
                    ? "is lost. Healing copies that of the other members"
                    : "is damaged, and too few members are left to heal it. `labctl status` names the recovery";
            streams.err().printf("The data of %s %s.%n", String.join(", ", fault.nodes()), next);
        }
        if (spec.kind() == FaultKind.PARTITION && spec.groups().size() == 1 && args.size() > 2) {
            streams.err()
                    .printf(
                            "These nodes are on one side. To separate them, write `%s`.%n",
                            String.join(" / ", spec.names()));
        }
        if (fault.kind().effect() == FaultKind.Effect.DNS) {
            streams.err().println("It acts on a `labctl dns serve` that runs in this lab's folder.");
        }
        return ExitCodes.OK;
    }

    private static String describe(Fault fault) {
        if (!fault.kind().isClientOutage()) {
            return fault.describe(fault.since());
        }
        return fault.kind().isInstant()
                ? "fault %d: %s has happened, and is over".formatted(fault.id(), fault.words())
                : fault.describe(FaultStore.now());
    }

    private static String formatOption(String option, @Nullable String value) {
        return value == null ? "" : " --" + option + " " + value;
    }

    private boolean confirm(String warning) {
        return options.session().terminal().live() && new Confirmation(options.session()).ask(warning);
    }
}
