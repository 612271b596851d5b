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
import turtlelab.join.motion.Pace;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.motion.Timekeeper;

/** {@code labctl time}. */
@Command(
        name = "time",
        header = "Slow down time on all nodes, or step it manually.",
        description = {
            "Without an argument it shows the current speed and the held messages. It needs turtled, on the driver local or netns.",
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

    private static final String WORDS = "normal, 0.1x, 0.01x, manual, next, deliver or drop";
    private static final String LISTED = "`labctl time` lists them";

    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = WORDS + ".")
    private @Nullable String word;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NUMBER", description = "The number of a held message.")
    private @Nullable String number;

    private interface Step {
        List<String> by(Timekeeper keeper) throws InterruptedException;
    }

    @Override
    public Integer call() throws InterruptedException {
        var step = step();
        var lab = options.raised();
        var keeper = new Timekeeper(lab);
        var happened = step.by(keeper);
        var printed = new PrintedTime(lab, lab.lodge().pace(), happened, keeper.held());
        var out = options.session().streams().out();
        if (json) {
            out.println(printed.json());
        } else {
            printed.lines(options.session().terminal().width()).forEach(out::println);
        }
        return ExitCodes.OK;
    }

    private Step step() {
        if (word == null) {
            return _ -> List.of();
        }
        if (word.equals("deliver") || word.equals("go")) {
            var which = number();
            return keeper -> keeper.go(which);
        }
        if (word.equals("drop") || word.equals("lose")) {
            long which = number().orElseThrow(() -> Given.wrong("drop which message? " + LISTED));
            return keeper -> keeper.lose(which);
        }
        Step step = word.equals("next") ? Timekeeper::next : setting(word);
        if (number != null) {
            throw Given.wrong("time %s takes no number: leave %s out".formatted(word, number));
        }
        return step;
    }

    private static Step setting(String word) {
        var pace =
                Stream.of(Pace.values())
                        .filter(it -> it.label().equals(word) || it.toString().equals(word))
                        .findFirst()
                        .orElseThrow(() -> Given.wrong("time %s: use %s".formatted(word, WORDS)));
        return keeper -> {
            keeper.set(pace);
            return List.of();
        };
    }

    private Optional<Long> number() {
        if (number != null && !number.matches("[0-9]{1,18}")) {
            throw Given.wrong("%s is not a message number: %s".formatted(number, LISTED));
        }
        return Optional.ofNullable(number).map(Long::valueOf);
    }
}
