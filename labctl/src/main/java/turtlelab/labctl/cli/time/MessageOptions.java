package turtlelab.labctl.cli.time;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import turtlelab.classroom.slowmotion.MessageSelector;
import turtlelab.common.labclock.MessageKinds;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.fault.NodeSelector;

/** The options of {@code labctl time} that select held messages. */
final class MessageOptions {
    static final String LIST_HINT = "`labctl time` lists them";

    @Option(names = "--from", split = ",", paramLabel = "NODE", description = "Only messages from these nodes.")
    private List<String> from = new ArrayList<>();

    @Option(names = "--to", split = ",", paramLabel = "NODE", description = "Only messages to these nodes.")
    private List<String> to = new ArrayList<>();

    @Option(
            names = "--kind",
            split = ",",
            paramLabel = "KIND",
            description = "Only messages of these kinds, such as vote or append.")
    private List<String> kinds = new ArrayList<>();

    @Option(
            names = "--among",
            split = ",",
            paramLabel = "NODE",
            description = "Short for --from and --to with the same nodes.")
    private List<String> among = new ArrayList<>();

    @Option(names = "--all", description = "Act on every matching message that is held now, not only the oldest.")
    private boolean all;

    @Option(names = "--until-idle", description = "Like --all, but repeat until no matching message is held.")
    private boolean untilIdle;

    boolean isGiven() {
        return all || untilIdle || !Stream.of(from, to, kinds, among).allMatch(List::isEmpty);
    }

    MessageSelector.Scope scope() {
        if (untilIdle) {
            return MessageSelector.Scope.UNTIL_IDLE;
        }
        return all ? MessageSelector.Scope.ALL : MessageSelector.Scope.OLDEST;
    }

    MessageSelector selector(List<String> arguments, NodeSelector selector) throws InterruptedException {
        for (var kind : kinds) {
            if (!MessageKinds.ALL.contains(kind)) {
                throw OptionValues.invalid(
                        "--kind %s: use one of %s".formatted(kind, String.join(", ", MessageKinds.ALL)));
            }
        }
        return new MessageSelector(number(arguments), nodes(from, selector), nodes(to, selector), kinds);
    }

    private List<String> nodes(List<String> named, NodeSelector selector) throws InterruptedException {
        var words = Stream.concat(named.stream(), among.stream()).toList();
        return selector.select(words).stream().map(NodeSpec::name).toList();
    }

    private Optional<Long> number(List<String> arguments) {
        if (arguments.isEmpty()) {
            return Optional.empty();
        }
        var number = String.join(" ", arguments);
        if (!number.matches("[0-9]{1,18}")) {
            throw OptionValues.invalid("%s is not a message number: %s".formatted(number, LIST_HINT));
        }
        if (isGiven()) {
            throw OptionValues.invalid("select messages by a number or by options, not both");
        }
        return Optional.of(Long.valueOf(number));
    }
}
