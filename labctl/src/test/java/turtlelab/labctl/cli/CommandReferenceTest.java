package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Generates the manual's command reference from the help; {@code -Ddocs.update} writes it. */
class CommandReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/commands.md");
    private static final List<String> LAB_OPTIONS = List.of("--lab", "--seat", "--driver", "--engine");

    private static final String INTRODUCTION = """
        # Command reference

        This page is generated from `labctl help`. The [common options](#common-options) are listed once, and
        [lab.yaml](lab-yaml.md) explains the environment variables and exit codes.

        ## Index

        | command | purpose | subcommands |
        | --- | --- | --- |
        """;

    private static final String COMMON_OPTIONS = """

        ## Common options

        Every command shows its help with `-h` or `--help`. A command whose usage below has `[LAB OPTIONS]` also
        takes these options, which select or describe the lab:

        ```text
        """;

    @Test
    void theReferenceMatchesTheHelp(@TempDir Path folder) throws IOException {
        var labctl = new Labctl(Labctl.session(Map.of(), folder)).commandLine(LabctlCommands.neededBy());
        var page = new StringBuilder(INTRODUCTION);
        subcommandsOf(labctl).forEach(it -> page.append(indexRow(it)));
        page.append(COMMON_OPTIONS)
                .append(labOptionsOf(labctl.getSubcommands().get("status")))
                .append("```\n");
        append(labctl, page);
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("run this test with -Ddocs.update").hasContent(page.toString());
    }

    private static String indexRow(CommandLine command) {
        var purpose = command.getCommandSpec().usageMessage().header()[0].replace("%n", "");
        var links =
                subcommandsOf(command).stream().map(CommandReferenceTest::link).toList();
        return "| %s | %s | %s |\n".formatted(link(command), purpose, String.join(", ", links));
    }

    private static String link(CommandLine command) {
        return "[%s](#%s)"
                .formatted(command.getCommandName(), command.getCommandSpec().qualifiedName("-"));
    }

    private static String labOptionsOf(CommandLine command) {
        var spec = CommandSpec.create();
        for (var name : LAB_OPTIONS) {
            spec.addOption(command.getCommandSpec().findOption(name).toBuilder().build());
        }
        var options = new CommandLine(spec).setHelpSectionKeys(List.of(UsageMessageSpec.SECTION_KEY_OPTION_LIST));
        new HelpLayout(80).applyTo(options);
        return options.getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    private static void append(CommandLine command, StringBuilder page) {
        var spec = command.getCommandSpec();
        spec.remove(spec.findOption("--help"));
        if (spec.optionsMap().keySet().containsAll(LAB_OPTIONS)) {
            LAB_OPTIONS.forEach(it -> spec.remove(spec.findOption(it)));
            var synopsis = new CommandLine.Help(spec, CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                    .synopsis(0)
                    .strip();
            spec.usageMessage()
                    .customSynopsis(synopsis.replace(spec.qualifiedName(), spec.qualifiedName() + " [LAB OPTIONS]"));
        }
        var help = command.getUsageMessage(CommandLine.Help.Ansi.OFF).strip();
        page.append("\n## %s\n\n```text\n%s\n```\n".formatted(spec.qualifiedName(), help));
        subcommandsOf(command).forEach(it -> append(it, page));
    }

    private static List<CommandLine> subcommandsOf(CommandLine command) {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(it -> !it.getCommandSpec().usageMessage().hidden())
                .toList();
    }
}
