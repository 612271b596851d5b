package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.features.fixture.MeasuredNotes;

/** Tests that no command calls separate clusters healthy, and that the printed repair works. */
@StartsCluster
class SplitClusterIT {

    private static final String RESTORE =
            "rm -r .lab/turtle%1$d/data; labctl etcdutl snapshot restore s.db --data-dir .lab/turtle%1$d/data";

    @TempDir
    Path folder;

    private CommandLineLab lab;

    /** Ways to split a stopped lab, by what is done to each of some nodes. */
    enum Mistake {
        RESTORE_WITHOUT_FLAGS(RESTORE, "have the same member ID"),
        RESTORE_ALONE(
                RESTORE + " --name turtle%1$d --initial-cluster turtle%1$d=%2$s --initial-advertise-peer-urls %2$s",
                "cluster IDs, so these are separate clusters"),
        FORCE_NEW_CLUSTER("labctl start turtle%1$d --force-new-cluster; labctl stop", "so these are separate clusters");

        private final String script;
        private final String cause;

        Mistake(String script, String cause) {
            this.script = script;
            this.cause = cause;
        }
    }

    @BeforeEach
    void up() throws Exception {
        lab = new CommandLineLab(folder);
        lab.export("TURTLED_JIT", "c1");
    }

    @AfterEach
    void down() throws Exception {
        lab.close();
    }

    @Test
    void aRestoreWithoutMemberFlagsIsFoundAndRepaired() throws Exception {
        split(Mistake.RESTORE_WITHOUT_FLAGS, List.of(1, 2, 3));
        repair();
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void seededMistakesAreFoundAndRepaired(long seed) throws Exception {
        var random = new Random(seed);
        var nodes = new ArrayList<>(List.of(1, 2, 3));
        for (var mistake : Mistake.values()) {
            Collections.shuffle(nodes, random);
            // Old members would learn of their removal from a forced cluster, and exit.
            int least = switch (mistake) {
                case RESTORE_ALONE -> 1;
                case RESTORE_WITHOUT_FLAGS -> 2;
                case FORCE_NEW_CLUSTER -> 3;
            };
            split(mistake, nodes.subList(0, random.nextInt(least, 4)));
            repair();
        }
    }

    @Test
    void aNodeThatCannotStartIsAProblemWithItsReason() throws Exception {
        lab.script("labctl up 1; labctl stop");
        assertThat(lab.succeed("doctor")).contains("No problem found");
        lab.script("echo damaged >.lab/turtle1/data/member/identity");
        assertThat(lab.run("start").exitCode()).isEqualTo(4);
        for (var command : List.of("status", "doctor")) {
            var result = lab.run(command);
            assertThat(result.exitCode()).isNotZero();
            assertThat(result.output())
                    .containsPattern("it exited with an error: .*identity")
                    .contains("fix: ")
                    .doesNotContain("No problem found");
        }
    }

    private void split(Mistake mistake, List<Integer> nodes) throws Exception {
        lab.script("labctl up; labctl ctl put kept yes");
        lab.succeed("ctl --endpoints %s snapshot save s.db".formatted(lab.clientUrl(1)));
        lab.succeed("stop");
        for (int node : nodes) {
            lab.script(mistake.script.formatted(node, "http://%s:2380".formatted(lab.address(node))));
        }
        var start = lab.run("start --timeout " + (nodes.size() == 2 ? 20 : TestTimeouts.seconds(60)));
        assertThat(start.exitCode()).as(start.output()).isEqualTo(5);
        assertThat(start.output()).contains(mistake.cause);
        assertThat(Json.read(lab.run("status --json").output()).findValuesAsText("split"))
                .hasSize(3);
        assertThat(Json.read(lab.succeed("labs --json")).at("/0/healthy").asInt())
                .isLessThan(3);
        assertThat(lab.run("status turtle1").exitCode()).isEqualTo(5);
        assertThat(lab.run("what-if kill turtle1").output()).contains("NOT safe", mistake.cause);
        for (var command : List.of("up --timeout 10", "doctor", "status")) {
            var result = lab.run(command);
            assertThat(result.exitCode()).as(result.output()).isEqualTo(command.equals("doctor") ? 7 : 5);
            assertThat(result.output())
                    .contains(mistake.cause, "fix: ")
                    .doesNotContain("cluster is healthy", "No problem found");
        }
    }

    /** Types the commands that `labctl status` has just printed. */
    private void repair() throws Exception {
        var fix = lab.output()
                .lines()
                .filter(it -> it.startsWith("fix: "))
                .findFirst()
                .orElseThrow();
        for (var command :
                Pattern.compile("`\\S*labctl ([^`]+)`").matcher(fix).results().toList()) {
            lab.succeed(command.group(1));
        }
        assertThat(lab.succeed("status")).doesNotContain("removed");
        assertThat(lab.succeed("ctl get kept")).contains("yes");
    }

    @Tag("extended")
    @Test
    void aForgottenPartitionIsNamedByUpAndDoctor() throws Exception {
        lab.script("labctl up; labctl fault add isolate turtle3");

        for (var command : List.of("up", "doctor")) {
            assertThat(MeasuredNotes.removeFrom(lab.run(command).output()))
                    .containsPattern("isolate turtle3, until healed\\s+fix: run `.*labctl fault heal --all`")
                    .doesNotContain("after 60 s");
        }
    }
}
