package turtlelab.labctl.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminalTableTest {

    private final TerminalTable table =
            new TerminalTable("NAME", "HEALTH").row("turtle1", "healthy").row("t2", "unhealthy");

    @Test
    void columnsAreAsWideAsTheirWidestCell() {
        assertThat(table.lines(80)).containsExactly("NAME     HEALTH", "turtle1  healthy", "t2       unhealthy");
    }

    @Test
    void aNarrowTerminalNarrowsTheGapsThenCutsTheWidestCells() {
        assertThat(table.lines(17)).containsExactly("NAME    HEALTH", "turtle1 healthy", "t2      unhealthy");
        assertThat(table.lines(14)).containsExactly("NAME   HEALTH", "turtl… healthy", "t2     unheal…");
    }

    @Test
    void coloursApplyToWholeWordsOnly() {
        var meaning = Map.of("healthy", AnsiColours.Colour.GREEN, "unhealthy", AnsiColours.Colour.YELLOW);
        assertThat(AnsiColours.paint(table.lines(80), meaning))
                .containsExactly(
                        "NAME     HEALTH", "turtle1  \033[32mhealthy\033[0m", "t2       \033[33munhealthy\033[0m");
    }

    @Test
    void optionalColumnsGoBeforeANameIsShortened() {
        var status = new TerminalTable("NAME", "ID", "HEALTH", "PID")
                .withOptional("PID", "ID")
                .row("turtle1", "a1", "healthy", "101");

        assertThat(status.lines(22)).last().isEqualTo("turtle1 a1 healthy 101");
        assertThat(status.lines(21)).containsExactly("NAME     ID  HEALTH", "turtle1  a1  healthy");
        assertThat(status.lines(17)).containsExactly("NAME     HEALTH", "turtle1  healthy");
        assertThat(status.lines(14)).last().isEqualTo("turtl… healthy");
    }

    @Test
    void aSentenceIsShortenedBeforeAColumnGoes() {
        var name = "n".repeat(30);
        var list = new TerminalTable("NAME", "MIN", "TITLE")
                .withOptional("MIN")
                .row(name, "5", "a title of more than twenty letters");

        assertThat(list.lines(55)).last().isEqualTo(name + " 5   a title of more tha…");
    }
}
