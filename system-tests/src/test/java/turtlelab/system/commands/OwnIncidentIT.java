package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/** Tests a trainer's own incident, and that a fault which is only hidden is not a repair. */
@StartsCluster
class OwnIncidentIT {
    @TempDir
    Path folder;

    private CommandLineLab lab;

    @BeforeEach
    void prepare() throws Exception {
        lab = new CommandLineLab(folder);
    }

    @AfterEach
    void down() throws Exception {
        lab.run("incident finish --give-up");
        lab.close();
    }

    @Test
    void theTemplateIsPlayedFromAPackWithItsFaultHidden() throws Exception {
        lab.script("labctl incident new 01-mine; labctl lesson pack course.zip 01-mine");

        assertThat(lab.succeed("incident start course.zip")).contains("PAGER  One turtle serves old");

        lab.script("rm -r 01-mine course.zip");
        assertThat(lab.succeed("fault list")).doesNotContain("isolate");
        assertThat(lab.run("incident finish").output()).contains("a turtle does not get them");
        assertThat(lab.succeed("incident solve")).contains("labctl fault heal isolate turtle");
        assertThat(lab.succeed("incident finish"))
                .contains("could not reach the other turtles")
                .doesNotContain("{", "fault add");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "molasses | labctl ctl move-leader $(id {other}) | the cause is still there",
                "amnesia | labctl restart {other}; labctl start {node} | hidden, not repaired",
                "time-travel | labctl fault heal clock-offset {node} | an old one lasts too long",
                "yesterday | labctl ctl put shop/restart now | lacks 2 of the writes"
            })
    void aPartialRepairIsRefused(String incident, String script, String message) throws Exception {
        lab.succeed("incident start " + incident);
        var roles = Json.read(Files.readString(folder.resolve(".lab/incident.d/shift.json")))
                .path("cast");

        lab.script("id() { labctl ctl member list | grep $1 | cut -d, -f1; }; "
                + script.replace("{node}", roles.path("node").asText())
                        .replace("{other}", roles.path("other").asText()));

        var finish = lab.run("incident finish");
        assertThat(finish.exitCode()).isEqualTo(7);
        assertThat(finish.output()).contains(message);
    }
}
