package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.features.fixture.CommandLineLab;

/** Tests {@code labctl check} around the steps of an operator. {@code -Dlab.engine=etcd} chooses the engine. */
@Tag(LongTags.EXTENDED)
@NeedsProgram("etcdctl")
class ProcedureCheckIT {
    private CommandLineLab lab;

    @BeforeEach
    void up(@TempDir Path folder) throws Exception {
        lab = new CommandLineLab(folder);
        lab.succeed("up --engine " + System.getProperty("lab.engine", "turtled"));
    }

    @AfterEach
    void down() throws Exception {
        lab.close();
    }

    private JsonNode check(String options, String command, int exitCode) throws Exception {
        var result =
                lab.finish(lab.startScript("labctl check --json %s --run '%s'".formatted(options, command), "output"));
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return Json.read(result.output().replaceFirst("(?ms).*?(?=^\\{$)", ""));
    }

    @Test
    void aRollingRestartAndAKillAreKept() throws Exception {
        var report = check("", "for n in 1 2 3; do labctl restart turtle$n; done; labctl kill turtle2; labctl up", 0);
        assertThat(report.findValuesAsText("step"))
                .containsExactly("restart turtle1", "restart turtle2", "restart turtle3", "kill turtle2", "up");
        assertThat(report.at("/lostWrites/acknowledged").asLong()).isPositive();
        assertThat(report.at("/lowestTolerance/failures").asInt()).isZero();
    }

    @Test
    void stoppingTwoOfThreeExceedsTheLimitOfAnOutage() throws Exception {
        var report = check(
                "--max-outage 1s", "labctl stop turtle1 turtle2; etcdctl --command-timeout 3s put a b; labctl up", 7);
        assertThat(report.path("reason").asText()).contains("--max-outage");
        assertThat(report.at("/lowestTolerance/working").asInt()).isOne();
        assertThat(Json.texts(report.at("/lowestTolerance/steps"))).contains("stop turtle1 turtle2");
    }

    @Test
    void aRestoreFromAnOldBackupLosesWrites() throws Exception {
        var save = "etcdctl snapshot save old.db";
        var report =
                check("", "ETCDCTL_ENDPOINTS=${ETCDCTL_ENDPOINTS%%,*} " + save + " && labctl restart --from old.db", 7);
        assertThat(report.at("/lostWrites/lost").asLong()).isPositive();
        assertThat(report.at("/lostWrites/steps/0").asText())
                .startsWith("restart --from")
                .endsWith("old.db");
    }

    @Test
    void theStepsOfOtherToolsAreObservedAndAFailedCommandIsNotKept() throws Exception {
        // An error does not say whether the member was removed, so the member list of another node decides.
        var remove = "export ETCDCTL_ENDPOINTS=${ETCDCTL_ENDPOINTS%%,*};"
                + " while member=$(etcdctl member list | grep turtle3); do etcdctl member remove ${member%%,*}; done";
        var report = check("", remove + "; exit 3", 8);
        assertThat(report.findValuesAsText("step")).contains("member turtle3 was removed");
        assertThat(report.path("reason").asText()).endsWith("the command exited with 3.");
        assertThat(report.at("/promises/hashes/standing").asText()).isEqualTo("kept");
    }

    @Test
    void aKillThatLabctlHasNotSentIsACrash() throws Exception {
        var pid = Json.read(lab.succeed("status --json")).at("/1/pid").asLong();
        var report = check("", "kill -9 %d; while kill -0 %1$d; do :; done; labctl up".formatted(pid), 7);
        assertThat(report.at("/firstViolation/kind").asText()).isEqualTo("crash");
    }
}
