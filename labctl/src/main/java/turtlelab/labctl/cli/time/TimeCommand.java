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
        header = "Slow the time of all turtles, or move it by hand.",
        description = {
            "Without a word it shows how time runs, and the messages that are held. It needs"
                    + " turtled, on the driver local or netns.",
            "",
            "  full         full speed",
            "  tenth        a tenth of it; messages walk",
            "  hundredth    a hundredth",
            "  hand         time stands and messages are held, for ten minutes",
            "               after the last step",
            "  next         on to the next event",
            "  go [NUMBER]  let a held message go, else the oldest",
            "  lose NUMBER  lose a held message"
        },
        footer = {
            "%nExamples:",
            "  labctl time tenth && labctl kill leader",
            "  labctl time hand && labctl time next && labctl time go",
            "  labctl time full"
        })
public final class TimeCommand implements Callable<Integer> {

    private static final String WORDS = "full, tenth, hundredth, hand, next, go or lose";
    private static final String LISTED = "`labctl time` lists them";

    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Parameters(index = "0", arity = "0..1", paramLabel = "WORD", description = WORDS + ".")
    private @Nullable String word;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NUMBER", description = "Of a message.")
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
            long which = number().orElseThrow(() -> Given.wrong("lose which message? " + LISTED));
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
            throw Given.wrong("%s is no number of a message: %s".formatted(number, LISTED));
        }
        return Optional.ofNullable(number).map(Long::valueOf);
    }
}
