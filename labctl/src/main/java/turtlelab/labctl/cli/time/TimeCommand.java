package turtlelab.labctl.cli.time;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.slowmotion.TimeController;

/** {@code labctl time}. */
@Command(
        name = "time",
        header = "Slow down time on all nodes, or step it manually.",
        description = {
            "Without an argument it shows the current speed and the held messages. It needs"
                    + " turtled, on the driver local or netns.",
            "",
            "  normal            normal speed",
            "  0.1x              a tenth of it; messages are delayed",
            "  0.01x             a hundredth",
            "  manual            pause time and hold messages, until ten",
            "                    minutes after the last step",
            "  next              advance to the next event",
            "  deliver [NUMBER]  deliver a held message (default: the oldest)",
            "  drop NUMBER       drop a held message"
        },
        footer = {
            "%nExamples:",
            "  labctl time 0.1x && labctl kill leader",
            "  labctl time manual && labctl time next && labctl time deliver",
            "  labctl time normal"
        })
public final class TimeCommand implements Callable<Integer> {

    private static final String ACTIONS = "normal, 0.1x, 0.01x, manual, next, deliver or drop";
    private static final String LIST_HINT = "`labctl time` lists them";

    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = ACTIONS + ".")
    private @Nullable String action;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NUMBER",
            description = "The number of a held message.")
    private @Nullable String number;

    private interface Step {
        List<String> apply(TimeController control) throws InterruptedException;
    }

    @Override
    public Integer call() throws InterruptedException {
        var step = step();
        var lab = options.existing();
        var control = new TimeController(lab);
        var happened = step.apply(control);
        var printer = new TimePrinter(lab, lab.faultDaemon().pace(), happened, control.held());
        var out = options.session().streams().out();
        if (json) {
            out.println(printer.json());
        } else {
            printer.lines(options.session().terminal().width()).forEach(out::println);
        }
        return ExitCodes.OK;
    }

    private Step step() {
        if (action == null) {
            return _ -> List.of();
        }
        if (action.equals("deliver") || action.equals("go")) {
            var which = number();
            return control -> control.deliverHeld(which);
        }
        if (action.equals("drop") || action.equals("lose")) {
            long which =
                    number().orElseThrow(
                                    () -> OptionValues.invalid("drop which message? " + LIST_HINT));
            return control -> control.dropHeld(which);
        }
        Step step = action.equals("next") ? TimeController::next : setting(action);
        if (number != null) {
            throw OptionValues.invalid(
                    "time %s takes no number: leave %s out".formatted(action, number));
        }
        return step;
    }

    private static Step setting(String action) {
        var clockSpeed =
                Stream.of(ClockSpeed.values())
                        .filter(it -> it.label().equals(action) || it.toString().equals(action))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        OptionValues.invalid(
                                                "time %s: use %s".formatted(action, ACTIONS)));
        return control -> {
            control.set(clockSpeed);
            return List.of();
        };
    }

    private Optional<Long> number() {
        if (number != null && !number.matches("[0-9]{1,18}")) {
            throw OptionValues.invalid(
                    "%s is not a message number: %s".formatted(number, LIST_HINT));
        }
        return Optional.ofNullable(number).map(Long::valueOf);
    }
}
