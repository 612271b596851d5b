package turtlelab.labctl.cli.test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.scenario.TestPlan;

/** The arguments of {@code labctl test} that select scenarios and add steps. */
final class SelectionOptions {
    private static final Pattern WITH_LINES = Pattern.compile("(?s)(.*?)((?::[0-9]{1,9})*)\\z");

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "Feature files, or folders of them. FILE:LINE selects one scenario.")
    private List<String> features = List.of();

    @Option(
            names = "--tags",
            paramLabel = "EXPRESSION",
            description = "Only scenarios with these tags: '@smoke and not @slow'.")
    private String tags = "";

    @Option(names = "--name", paramLabel = "REGEX", description = "Only scenarios whose names contain this.")
    private String name = "";

    @Option(
            names = "--jar",
            paramLabel = "FILE",
            description = "A jar with your own steps, or their library. May be repeated.")
    private List<Path> jars = List.of();

    @Option(
            names = "--glue",
            paramLabel = "PACKAGE",
            description = "The Java package of your own steps. May be repeated.")
    private List<String> glue = List.of();

    /** Resolves the files from this folder, and checks that they exist. */
    TestPlan.Selection resolve(Path folder) {
        if (jars.isEmpty() != glue.isEmpty()) {
            throw OptionValues.invalid("own steps need both --jar FILE and --glue PACKAGE");
        }
        try {
            var _ = Pattern.compile(name);
        } catch (PatternSyntaxException e) {
            throw OptionValues.invalid("--name %s is not a regular expression: %s".formatted(name, e.getDescription()));
        }
        return new TestPlan.Selection(
                features.stream().map(it -> featureUri(folder, it)).toList(),
                tags,
                name,
                jars.stream().map(it -> existing(folder, it)).toList(),
                glue);
    }

    private static String featureUri(Path folder, String argument) {
        var parts = WITH_LINES.matcher(argument).results().findFirst().orElseThrow();
        var file = existing(folder, Path.of(parts.group(1)));
        if (!Files.isDirectory(file) && !file.toString().endsWith(".feature")) {
            throw OptionValues.invalid(argument + ": the name of a feature file ends in .feature");
        }
        if (Files.isRegularFile(file) && file.toFile().length() == 0) {
            throw OptionValues.invalid(argument + " is empty: `labctl test --init` writes a feature to begin with");
        }
        return file.toUri() + parts.group(2);
    }

    private static Path existing(Path folder, Path given) {
        var file = folder.resolve(given).normalize();
        if (!file.toFile().canRead()) {
            throw OptionValues.invalid(given + " does not exist, or cannot be read");
        }
        return file;
    }
}
