package turtlelab.labctl.cli.install;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import turtlelab.labctl.install.CommandTree;

/** A builder of the tree of commands and options for shell completion, from picocli's model. */
final class CompletionTreeBuilder {

    private static final String NODE = "NODE";

    private CompletionTreeBuilder() {}

    static CommandTree of(CommandSpec labctl) {
        return build(labctl, List.of());
    }

    private static CommandTree build(CommandSpec command, List<String> path) {
        return new CommandTree(
                path,
                CommandTree.brief(command.usageMessage().header()),
                command.options().stream()
                        .flatMap(CompletionTreeBuilder::options)
                        .toList(),
                command.helpCommand() ? helpTopics(command, path) : subcommands(command, path),
                command.positionalParameters().stream()
                        .anyMatch(it -> it.paramLabel().equals(NODE)));
    }

    private static List<CommandTree> subcommands(CommandSpec command, List<String> path) {
        return command.subcommands().entrySet().stream()
                .filter(it -> !it.getValue().getCommandSpec().usageMessage().hidden())
                .map(it -> build(it.getValue().getCommandSpec(), append(path, it.getKey())))
                .toList();
    }

    /** {@code help} takes one command name and nothing else. */
    private static List<CommandTree> helpTopics(CommandSpec help, List<String> path) {
        return help.parent().subcommands().keySet().stream()
                .map(it -> new CommandTree(append(path, it), "", List.of(), List.of(), false))
                .toList();
    }

    private static List<String> append(List<String> path, String next) {
        var longer = new ArrayList<>(path);
        longer.add(next);
        return longer;
    }

    private static Stream<CommandTree.Option> options(OptionSpec option) {
        var candidates = option.completionCandidates();
        List<String> values = candidates == null
                ? List.of()
                : StreamSupport.stream(candidates.spliterator(), false).toList();
        return Stream.of(option.names())
                .map(name -> new CommandTree.Option(
                        name,
                        CommandTree.brief(option.description()),
                        option.arity().max() > 0,
                        values));
    }
}
