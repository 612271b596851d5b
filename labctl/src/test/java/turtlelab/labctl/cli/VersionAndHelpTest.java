package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/** Tests of labctl's version and help output. */
class VersionAndHelpTest {

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    @Test
    void theVersionIsPrinted() {
        for (var word : List.of("version", "--version", "-V")) {
            var version = labctl(word);
            assertThat(version.exitCode()).isZero();
            assertThat(version.out()).matches("labctl \\S+\n");
        }
    }

    @Test
    void theHelpSaysFirstWhatItIsAbout() {
        var help = labctl("help").out().lines().limit(2).toList();
        assertThat(help.getFirst()).contains("etcd cluster");
        assertThat(help.getLast()).startsWith("A turtle is one node of it");
    }

    @Test
    void theHelpNamesEveryCommandOnOneScreen() {
        var help = labctl("help").out();

        assertThat(help.lines()).hasSizeLessThanOrEqualTo(36).allMatch(it -> it.length() <= 80);
        assertThat(help.split("[\\s,]+", -1)).containsAll(LabctlCommands.names());
        assertThat(labctl("--help").out()).isEqualTo(labctl().out()).isEqualTo(help);
    }

    @Test
    void theFullHelpHasEverySummaryAndTheExitCodes() {
        var help = labctl("help", "--all").out();

        assertThat(LabctlCommands.names()).allSatisfy(it -> assertThat(help).containsPattern("\n  " + it + "  +[A-Z]"));
        assertThat(help).contains("Exit codes: 0 success");
    }

    @Test
    void helpReachesEveryCommandOfTheTree() {
        var commands = new PicocliSyntax().listCommands().keySet();

        assertThat(commands).contains("labctl fault add", "labctl room serve").allSatisfy(command -> {
            var words = command.replaceFirst("labctl", "help").split(" ", -1);
            assertThat(labctl(words).out()).contains("Usage: " + command + " ");
        });
    }

    @Test
    void helpAlsoFollowsAGroupAndReachesTheCommandsOfEtcdctl() {
        assertThat(labctl("fault", "help").out())
                .isEqualTo(labctl("help", "fault").out());
        assertThat(labctl("fault", "help", "add").out()).contains("Usage: labctl fault add ");
        assertThat(labctl("help", "ctl", "lease", "timetolive").out())
                .contains("--keys")
                .doesNotContain("Usage: labctl");
        assertThat(labctl("help", "fault", "haal").err()).contains("did you mean `labctl fault heal`?");
    }
}
