package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/** {@code labctl test --program} through its launcher. */
@StartsCluster
class ProgramReviewIT {
    /** Its quotes, backslash and line break must survive the feature. After a compaction, the watch exits. */
    private static final String PROGRAM = """
            etcdctl put config/a "it's \\"red\\""
            etcdctl get --prefix config/; exec etcdctl watch --prefix config/
            """;

    @TempDir
    Path folder;

    /** Returns the JSON result. */
    private JsonNode run(int exitCode, String arguments) throws Exception {
        Files.writeString(folder.resolve("program"), PROGRAM);
        var run = new CommandLineLab(folder).startScript("labctl test --json " + arguments + " >result", "output");
        try {
            assertThat(run.waitFor(TestTimeouts.seconds(300), TimeUnit.SECONDS)).isTrue();
        } finally {
            run.descendants().forEach(ProcessHandle::destroy);
        }
        assertThat(run.exitValue()).as(read("output")).isEqualTo(exitCode);
        return Json.read(read("result"));
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    private static List<String> listVerdicts(JsonNode result) {
        return result.path("obligations").findValuesAsText("verdict");
    }

    @Test
    void theReviewIsInEveryReportAndItsFeatureRunsAgain() throws Exception {
        var result = run(7, "--program \"$(cat program)\" --settle 1s --name 'break$|compaction'");

        assertThat(listVerdicts(result)).startsWith("kept", "exited", "not tested");
        assertThat(result.path("uses").toString()).contains("It watches config/*.");
        assertThat(read("labctl-report/junit.xml")).contains("use --restart", "Its copy of config/*");
        assertThat(read("labctl-report/index.html"))
                .contains("Obligations: 1 kept, 0 broken, 1 exited", "program.feature");

        var feature = folder.resolve("labctl-report/program.feature");
        var intended = "And the process app is restarted whenever it exits\n And I start";
        Files.writeString(feature, Files.readString(feature).replace("And I start", intended));
        assertThat(listVerdicts(run(0, "--no-html --name compaction " + feature)))
                .containsExactly("kept");
        assertThat(feature).exists();
    }

    @Test
    void aProgramThatNeverConnectsIsToldWhereItsEndpointsAre() throws Exception {
        var result = run(8, "--no-html --program true");

        assertThat(listVerdicts(result)).containsExactly("not tested");
        assertThat(result.at("/obligations/0/advice").asText()).contains("ETCDCTL_ENDPOINTS");
    }
}
