package turtlelab.labctl.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * A formatter of command-line usage errors that suggests the correct usage.
 */
record Misused(ParameterException failure) {

    /**
 * The command name, the error, and a pointer to the help.
 */
    List<String> lines() {
        var command = failure.getCommandLine().getCommandSpec();
        var name = command.qualifiedName();
        var help = "See `labctl help" + name.substring(command.root().name().length()) + "`.";
        return List.of(name + ": " + what(command), help);
    }

    private String what(CommandSpec command) {
        return switch (failure) {
            case UnmatchedArgumentException e when !command.subcommands().isEmpty() ->
                    noVerb(command, e.getUnmatched().getFirst());
            case UnmatchedArgumentException e -> tooMuch(e);
            case MissingParameterException e when !isValueMissing() -> missing(command, e);
            default -> other(command);
        };
    }

    private String other(CommandSpec command) {
        if (message().startsWith("Unknown subcommand")) { // as the argument of help
            return noVerb(command, failure.getValue());
        }
        return message().equals("Missing required subcommand")
                ? "a command is missing: " + String.join(", ", command.subcommands().keySet())
                : message();
    }

    private String message() {
        return String.valueOf(failure.getMessage());
    }

    private static String noVerb(CommandSpec command, String word) {
        if (word.startsWith("-")) {
            return "no command before " + word;
        }
        var meant = OtherWords.nearest(word, command.subcommands().keySet());
        return "there is no command '%s'".formatted(word)
                + meant.map(it -> "; did you mean `" + command.qualifiedName() + " " + it + "`?")
                        .orElse("");
    }

    private static String tooMuch(UnmatchedArgumentException e) {
        var word = e.getUnmatched().getFirst();
        if (!e.isUnknownOption()) {
            return "unexpected argument '%s'".formatted(word);
        }
        var like = e.getSuggestions().stream().findFirst();
        return "there is no option %s%s"
                .formatted(word, like.map("; did you mean %s?"::formatted).orElse(""));
    }

    /**
 * Whether an option was given without its value.
 */
    private boolean isValueMissing() {
        return message().contains("parameter for option");
    }

    private static String missing(CommandSpec command, MissingParameterException e) {
        var words = e.getMissing().stream().map(Misused::word).collect(Collectors.joining(", "));
        return words
                + (e.getMissing().size() == 1 ? " is missing" : " are missing")
                + example(command).map(", as in `%s`"::formatted).orElse("");
    }

    private static String word(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? option.longestName() + " " + option.paramLabel()
                : argument.paramLabel();
    }

    /**
 * The first example of the help, without its explanation.
 */
    private static Optional<String> example(CommandSpec command) {
        return Stream.of(command.usageMessage().footer())
                .filter(line -> line.startsWith("  labctl "))
                .map(line -> line.strip().replaceFirst(" {2,}.*", ""))
                .findFirst();
    }
}
