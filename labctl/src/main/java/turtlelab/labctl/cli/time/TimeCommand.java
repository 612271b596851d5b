package turtlelab.labctl.cli.time;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.fault.NodeSelector;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl time}. */
@Command(
        name = "time",
        header = "Slow down time on all nodes, or step it manually.",
        description = {
            "Without an argument it shows the current speed, the Raft state and the held messages."
                    + " It needs turtled, on the driver local or netns.",
            "",
            "  normal            normal speed",
            "  0.1x              a tenth of it; messages are delayed",
            "  0.01x             a hundredth",
            "  manual            pause time and hold messages; outside a lesson",
            "                    until ten minutes after the last step",
            "  next              advance to the next event",
            "  deliver [NUMBER]  deliver a held message (default: the oldest)",
            "  drop [NUMBER]     drop a held message",
            "  timeout NODE...   let election timers expire now"
        },
        footer = {
            "%nExamples:",
            "  labctl time 0.1x && labctl kill leader",
            "  labctl time manual && labctl time next && labctl time deliver",
            "  labctl time timeout turtle2 turtle3",
            "  labctl time deliver --from turtle2 --kind pre-vote --all",
            "  labctl time normal"
        })
public final class TimeCommand implements Callable<Integer> {

    private static final String ACTIONS = "normal, 0.1x, 0.01x, manual, next, deliver, drop or timeout";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final MessageOptions messages = new MessageOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--no-delay", description = "Deliver at once, even while a view shows the messages.")
    private boolean noDelay;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = ACTIONS + ".")
    private @Nullable String action;

    @Parameters(
            index = "1..*",
            paramLabel = "NUMBER|NODE",
            description = "The number of a held message, or the nodes that time out.")
    private List<String> arguments = new ArrayList<>();

    private interface Step {
        List<String> apply(TimeController control) throws InterruptedException;
    }

    @Override
    public Integer call() throws InterruptedException {
        var step = step();
        var lab = options.existing();
        var control = new TimeController(lab, !noDelay);
        var happened = step.apply(control);
        var printer = new TimePrinter(
                lab, lab.faultDaemon().pace(), happened, new RaftStatePrinter(control.nodes()), control.held());
        var out = options.session().streams().out();
        if (json) {
            out.println(printer.json());
        } else {
            printer.lines(options.session().terminal().width()).forEach(out::println);
        }
        return ExitCodes.OK;
    }

    private Step step() {
        var name = Objects.requireNonNullElse(action, "");
        if (name.equals("deliver") || name.equals("go")) {
            return control -> control.deliver(messages.selector(arguments, nodesOf(control)), messages.scope());
        }
        if (name.equals("drop") || name.equals("lose")) {
            if (arguments.isEmpty() && !messages.isGiven()) {
                throw OptionValues.invalid("drop which message? " + MessageOptions.LIST_HINT);
            }
            return control -> control.drop(messages.selector(arguments, nodesOf(control)), messages.scope());
        }
        if (messages.isGiven()) {
            throw OptionValues.invalid("only `time deliver` and `time drop` select messages");
        }
        if (name.equals("timeout")) {
            return timeout();
        }
        if (action == null) {
            return _ -> List.of();
        }
        Step step = name.equals("next") ? TimeController::next : setting(name);
        if (!arguments.isEmpty()) {
            throw OptionValues.invalid(
                    "time %s takes no number: leave %s out".formatted(name, String.join(" ", arguments)));
        }
        return step;
    }

    private Step timeout() {
        if (arguments.isEmpty()) {
            throw OptionValues.invalid("name the node that times out: `labctl time timeout NODE`");
        }
        return control -> control.expireTimers(nodesOf(control).select(arguments));
    }

    private NodeSelector nodesOf(TimeController control) {
        return new NodeArguments(control.lab(), options.session()).selector();
    }

    private static Step setting(String action) {
        var clockSpeed = Stream.of(ClockSpeed.values())
                .filter(it -> it.label().equals(action) || it.toString().equals(action))
                .findFirst()
                .orElseThrow(() -> OptionValues.invalid("time %s: use %s".formatted(action, ACTIONS)));
        return control -> {
            control.set(clockSpeed);
            return List.of();
        };
    }
}
