package turtlelab.labctl.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** A formatter of command-line usage errors that suggests the correct usage. */
record UsageErrorHandler(ParameterException failure) {
    private static final String DOWN = "labctl down";

    /** The words that other tools take for the whole lab, as in {@code kind delete cluster}. */
    private static final Set<String> WHOLE_LAB = Set.of("all", "cluster", "lab");

    private static final String ONE_NODE =
            "\n`labctl stop NODE` stops one node, and `labctl remove NODE` takes it out of the lab.";

    /** The command name, the error, and a pointer to the help. */
    List<String> lines() {
        var command = failure.getCommandLine().getCommandSpec();
        var name = command.qualifiedName();
        var help = "See `labctl help" + name.substring(command.root().name().length()) + "`.";
        return List.of(name + ": " + describe(), help);
    }

    /** The error alone, with a suggestion if there is one. */
    String describe() {
        var command = failure.getCommandLine().getCommandSpec();
        return switch (failure) {
            case UnmatchedArgumentException e
            when !command.subcommands().isEmpty() -> unknownCommand(command, e.getUnmatched());
            case UnmatchedArgumentException e
            when command.qualifiedName().equals(DOWN) && !e.isUnknownOption() -> unexpected(e) + ONE_NODE;
            case UnmatchedArgumentException e -> unexpected(e);
            case MissingParameterException e when !isValueMissing() -> missing(command, e);
            default -> other(command);
        };
    }

    private String other(CommandSpec command) {
        var argument = failure.getArgSpec();
        if (argument != null
                && failure.getCause() instanceof TypeConversionException
                && argument.auxiliaryTypes()[0].isEnum()) {
            var name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
            var choices = String.join(", ", argument.completionCandidates()).toLowerCase(Locale.ROOT);
            return "%s: '%s' is not valid: use one of %s".formatted(name, failure.getValue(), choices);
        }
        return message().equals("Missing required subcommand")
                ? "a command is missing: "
                        + String.join(", ", command.subcommands().keySet())
                : message();
    }

    private String message() {
        return String.valueOf(failure.getMessage());
    }

    private static String unknownCommand(CommandSpec command, List<String> words) {
        var token = words.getFirst();
        if (token.startsWith("-")) {
            return "no command before " + token;
        }
        var unknown = "there is no command '%s'".formatted(token);
        var nearest = CommandSuggestions.nearest(token, command.subcommands().keySet());
        if (nearest.isEmpty()) {
            return unknown;
        }
        var suggestion = command.qualifiedName() + " " + nearest.get();
        var question = "%s; did you mean `%s`?".formatted(unknown, suggestion);
        if (suggestion.endsWith(" --empty")) {
            return question + "\nIt starts a new cluster without keys.";
        }
        if (!suggestion.equals(DOWN)) {
            return question;
        }
        boolean namesNode = words.stream().skip(1).anyMatch(it -> !it.startsWith("-") && !WHOLE_LAB.contains(it));
        return namesNode ? unknown + ONE_NODE : question + "\nIt deletes every node, with its data.";
    }

    private static String unexpected(UnmatchedArgumentException e) {
        var token = e.getUnmatched().getFirst();
        if (!e.isUnknownOption()) {
            return "unexpected argument '%s'".formatted(token);
        }
        var suggestion = e.getSuggestions().stream().findFirst();
        return "there is no option %s%s"
                .formatted(
                        token, suggestion.map("; did you mean %s?"::formatted).orElse(""));
    }

    /** Whether an option was given without its value. */
    private boolean isValueMissing() {
        return message().contains("parameter for option");
    }

    private static String missing(CommandSpec command, MissingParameterException e) {
        var names = e.getMissing().stream().map(UsageErrorHandler::token).collect(Collectors.joining(", "));
        return names
                + (e.getMissing().size() == 1 ? " is missing" : " are missing")
                + example(command).map(", as in `%s`"::formatted).orElse("");
    }

    private static String token(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? option.longestName() + " " + option.paramLabel()
                : argument.paramLabel();
    }

    /** The first example of the help, without its explanation. */
    private static Optional<String> example(CommandSpec command) {
        return Stream.of(command.usageMessage().footer())
                .filter(line -> line.startsWith("  labctl "))
                .map(line -> line.strip().replaceFirst(" {2,}.*", ""))
                .findFirst();
    }
}
