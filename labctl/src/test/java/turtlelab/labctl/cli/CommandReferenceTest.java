package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Generates the manual's command reference from the help; {@code -Ddocs.update} writes it. */
class CommandReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/commands.md");

    @Test
    void theReferenceMatchesTheHelp(@TempDir Path folder) throws IOException {
        var page = new StringBuilder("# Command reference\n\nGenerated from `labctl help`.\n");
        append(new Labctl(Labctl.session(Map.of(), folder)).commandLine(LabctlCommands.neededBy()), page);
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("run this test with -Ddocs.update").hasContent(page.toString());
    }

    private static void append(CommandLine command, StringBuilder page) {
        var spec = command.getCommandSpec();
        if (!spec.usageMessage().hidden()) {
            var help = command.getUsageMessage(CommandLine.Help.Ansi.OFF).strip();
            page.append("\n## %s\n\n```text\n%s\n```\n".formatted(spec.qualifiedName(), help));
            command.getSubcommands().values().stream().distinct().forEach(it -> append(it, page));
        }
    }
}
