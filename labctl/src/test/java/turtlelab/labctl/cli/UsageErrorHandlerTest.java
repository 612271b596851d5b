package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/** Tests of the usage errors that new users make. */
class UsageErrorHandlerTest {

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    @Test
    void anUnknownCommandIsReported() {
        assertThat(labctl("frob").err()).isEqualTo("labctl: there is no command 'frob'\nSee `labctl help`.\n");
        assertThat(labctl("dns", "frob").err()).contains("labctl dns: there is no command 'frob'");
    }

    @ParameterizedTest
    @CsvSource({
        "stauts, status",
        "list, status",
        "ps, status",
        "create, up",
        "dwon, down",
        "log, logs",
        "member, ctl member",
        "get, ctl get",
        "etcdctl, ctl",
        "ui, view",
        "dashboard, view",
        "top, status --watch",
        "stat, status",
        "reset, restart --empty",
        "set, ctl set",
        "backup, ctl snapshot save FILE",
        "restore, restart --from FILE",
        "reload, restart",
        "shrink, remove",
        "heal, fault heal",
        "inject, fault add",
        "partition, fault add partition",
        "corrupt-wal, fault add corrupt-wal"
    })
    void aSynonymGetsASuggestion(String word, String command) {
        var call = labctl(word);
        assertThat(call.exitCode()).isEqualTo(1);
        assertThat(call.err())
                .startsWith("labctl: there is no command '%s'; did you".formatted(word))
                .contains("did you mean `labctl " + command + "`?\n");
        assertThat(labctl("help", word).err())
                .startsWith(call.err().lines().toList().getFirst());
    }

    @Test
    void aMissingArgumentIsNamedWithAnExample() {
        assertThat(labctl("kill").err()).startsWith("labctl kill: NODE is missing, as in `labctl kill turtle2`\n");
        assertThat(labctl("quorum").err()).contains("--members N is missing, as in `labctl quorum");
        assertThat(labctl("dns").err()).startsWith("labctl dns: a command is missing: serve, ");
    }

    @Test
    void extraArgumentsAndUnknownOptionsAreReported() {
        assertThat(labctl("down", "now").err()).contains("labctl down: unexpected argument 'now'");
        assertThat(labctl("down", "--tmeout=3").err()).contains("there is no option --tmeout=3");
    }

    @Test
    void aKindOfFaultWithoutAddGetsASuggestion() {
        assertThat(labctl("fault", "isolate", "leader").err()).contains("`labctl fault add isolate`?");
        assertThat(labctl("dns", "isolate").err()).doesNotContain("did you mean");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm turtle2", "rm -f turtle2", "delete leader", "delete a b", "destroy a", "dwon a"})
    void removingOneNodeNeverLeadsToDeletingTheLab(String line) {
        var call = labctl(line.split(" ", -1));

        assertThat(call.exitCode()).isEqualTo(1);
        assertThat(call.err()).contains("`labctl remove NODE`").doesNotContain("labctl down");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm", "rm --all", "delete cluster"})
    void aSuggestionOfDownSaysWhatItDeletes(String line) {
        assertThat(labctl(line.split(" ", -1)).err()).contains("`labctl down`?", "deletes every node");
    }

    @Test
    void downWithANodeNamesTheCommandsForOneNode() {
        assertThat(labctl("down", "turtle2").err()).contains("`labctl stop NODE`", "`labctl remove NODE`");
    }

    @ParameterizedTest
    @CsvSource({
        "fault ls, fault list",
        "fault rm, fault heal",
        "fault reset, fault add reset",
        "dns remove, dns rm",
        "certs ls, certs show"
    })
    void aSynonymWithinAGroupGetsASuggestion(String line, String command) {
        assertThat(labctl(line.split(" ", -1)).err()).contains("did you mean `labctl " + command + "`?");
    }

    @Test
    void aWrongChoiceListsTheRightOnesAsUsersSpellThem() {
        assertThat(labctl("what-if", "isolate").err())
                .contains("ACTION: 'isolate' is not valid: use one of kill, stop");
        assertThat(labctl("check", "--workload", "cas,foo").err())
                .contains("--workload: ", "use one of keys, cas", "sleepy-holder")
                .doesNotContainIgnoringCase("sleepy_holder");
    }
}
