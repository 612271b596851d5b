package turtlelab.labctl.cli.install;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import turtlelab.labctl.install.Verb;

/**
 * A builder of the tree of commands and options for shell completion, from picocli's model.
 */
final class Grammar {

    private static final String NODE = "NODE";

    private Grammar() {}

    static Verb of(CommandSpec labctl) {
        return verb(labctl, List.of());
    }

    private static Verb verb(CommandSpec command, List<String> words) {
        return new Verb(
                words,
                Verb.brief(command.usageMessage().header()),
                command.options().stream().flatMap(Grammar::options).toList(),
                command.helpCommand() ? explained(command, words) : below(command, words),
                command.positionalParameters().stream()
                        .anyMatch(it -> it.paramLabel().equals(NODE)));
    }

    private static List<Verb> below(CommandSpec command, List<String> words) {
        return command.subcommands().entrySet().stream()
                .filter(it -> !it.getValue().getCommandSpec().usageMessage().hidden())
                .map(it -> verb(it.getValue().getCommandSpec(), with(words, it.getKey())))
                .toList();
    }

    /**
 * {@code help} takes one command name and nothing else.
 */
    private static List<Verb> explained(CommandSpec help, List<String> words) {
        return help.parent().subcommands().keySet().stream()
                .map(it -> new Verb(with(words, it), "", List.of(), List.of(), false))
                .toList();
    }

    private static List<String> with(List<String> words, String next) {
        var longer = new ArrayList<>(words);
        longer.add(next);
        return longer;
    }

    private static Stream<Verb.Option> options(OptionSpec option) {
        var candidates = option.completionCandidates();
        List<String> values =
                candidates == null
                        ? List.of()
                        : StreamSupport.stream(candidates.spliterator(), false).toList();
        return Stream.of(option.names())
                .map(
                        name ->
                                new Verb.Option(
                                        name,
                                        Verb.brief(option.description()),
                                        option.arity().max() > 0,
                                        values));
    }
}
