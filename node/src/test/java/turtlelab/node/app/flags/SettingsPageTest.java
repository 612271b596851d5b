package turtlelab.node.app.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;

/** Tests that the manual lists the same flags as the program's help. */
class SettingsPageTest {

    private static final Path PAGE = Path.of("docs/reference/settings.md");
    private static final String MARK =
            "<!-- From here on this page is made from the flags: SettingsPageTest says how. -->\n";

    @Test
    void thePageOfSettingsIsMadeFromTheFlags() throws IOException {

        var page = Files.readString(Path.of("..").resolve(PAGE));
        assertThat(page).contains(MARK);
        var right = page.substring(0, page.indexOf(MARK)) + MARK + tables();
        if (!page.equals(right)) {
            var made = Path.of("target/settings.md");
            Files.writeString(made, right);
            fail("%s is not what the flags are: cp node/target/settings.md %s", PAGE, PAGE);
        }
    }

    private static String tables() {
        return NodeFlags.groups().stream().map(SettingsPageTest::table).collect(Collectors.joining());
    }

    private static String table(NodeFlags.Group group) {
        var rows = group.flags().stream().map(SettingsPageTest::row).collect(Collectors.joining());
        return "\n## %s\n\n| flag | in the environment | default | |\n| --- | --- | --- | --- |\n%s"
                .formatted(group.title(), rows);
    }

    private static String row(NodeFlag flag) {
        var standard = flag.defaultText().isEmpty() ? "" : "`" + flag.defaultText() + "`";
        return "| `--%s` | `%s` | %s | %s |\n".formatted(flag.name(), flag.variable(), standard, flag.help());
    }
}
