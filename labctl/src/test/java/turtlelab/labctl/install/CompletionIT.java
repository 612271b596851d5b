package turtlelab.labctl.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.install.CommandTree.Option;

/** Tests completion in a real bash; all shells use the same table. */
class CompletionIT {

    @TempDir
    Path folder;

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, TestNetwork.allocate(), 3);
        try (var driver = new RecordingDriver()) {
            assertThat(LabctlRun.labctl(folder, driver, "up").exitCode()).isZero();
            var script = LabctlRun.labctl(folder, driver, "completion", "bash");
            Files.writeString(folder.resolve("completion"), script.out());
        }
        Files.createDirectories(folder.resolve("below"));
    }

    /** The last word is the one that is being typed. */
    private List<String> offered(String... words) {
        var ask = """
                cd "$1/below" && . "$1/completion" && shift
                COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
                _labctl
                printf '%s\\n' "${COMPREPLY[@]}"
                """;
        var command = new ArrayList<>(List.of("bash", "-c", ask, "bash", folder.toString()));
        command.addAll(List.of(words));
        var output = new LocalShell(TestTimeouts.ofSeconds(20)).run(ShellCommand.of(command));
        assertThat(output.err()).isEmpty();
        return output.out().lines().filter(it -> !it.isEmpty()).toList();
    }

    @Test
    void commandsAndTheirOptionsAreOffered() {
        assertThat(offered("labctl", "")).contains("up", "what-if", "help");
        assertThat(offered("labctl", "st")).containsExactlyInAnyOrder("start", "stop", "status");
        assertThat(offered("labctl", "up", "--no")).containsExactly("--nodes");
        assertThat(offered("labctl", "help", "unin")).containsExactly("uninstall");
    }

    @Test
    void subcommandsAreOfferedAfterOptionsToo() {
        assertThat(offered("labctl", "dns", "ser")).containsExactly("serve");
        assertThat(offered("labctl", "dns", "serve", "--dom")).containsExactly("--domain");
        assertThat(offered("labctl", "up", "--engine", "etcd", "--no")).containsExactly("--nodes");
    }

    @Test
    void aHiddenCommandIsNotOfferedAndARaisedHandTakesNoCommand() {
        assertThat(offered("labctl", "room", "")).contains("help").doesNotContain("attend");
        assertThat(offered("labctl", "room", "help", "")).doesNotContain("serve");
    }

    @Test
    void nodesOfTheLabAreOfferedByName() {
        assertThat(offered("labctl", "kill", "")).contains("turtle1", "turtle3", "leader");
        assertThat(offered("labctl", "up", "t")).isEmpty();
    }

    @Test
    void anOptionCompletesToOneOfItsValuesOrAFile() {
        assertThat(offered("labctl", "up", "--engine", "t")).containsExactly("turtled");
        assertThat(offered("labctl", "up", "--lab", "")).isEmpty();
    }

    @Test
    void fishGetsALineForEachWord() {
        var option = new Option("--nodes", "It's how many", true, List.of("1", "3"));
        var kill = new CommandTree(List.of("kill"), "End", List.of(option), List.of(), true);
        var labctl = new CommandTree(List.of(), "", List.of(), List.of(kill), false);
        assertThat(CompletionShell.FISH.script(labctl))
                .contains(
                        "complete -c labctl -n '__labctl_at' -a kill -d 'End'\n",
                        "complete -c labctl -n '__labctl_after kill' -l nodes -x -a '1 3' -d ",
                        "complete -c labctl -n '__labctl_after kill' -a '(__labctl_nodes)'\n");
    }

    @Test
    void helpIsShortenedToAFewWords() {
        assertThat(CommandTree.brief("Raise the lab: create, start. More.")).isEqualTo("Raise the lab");
        assertThat(CommandTree.brief("After 3.5 s (default: 60).")).isEqualTo("After 3.5 s");
        assertThat(CommandTree.brief()).isEmpty();
    }
}
