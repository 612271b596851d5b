package turtlelab.labctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that labctl and the step library keep one etcd client, one probe and one process handle.
 */
class CoreRulesTest {

    private static final Map<String, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        var modules = List.of(
                "common",
                "features",
                "labctl",
                "labctl/checker",
                "labctl/classroom",
                "labctl/drivers",
                "labctl/etcdctl",
                "labctl/junit");
        for (var module : modules) {
            var root = Path.of("..", module, "src/main/java/turtlelab");
            try (var files = Files.walk(root)) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    SOURCES.put(root.relativize(file).toString().replace(".java", ""), Files.readString(file));
                }
            }
        }
    }

    private static List<String> classesWith(String regex) {
        var pattern = Pattern.compile(regex);
        return SOURCES.keySet().stream()
                .filter(it -> pattern.matcher(SOURCES.get(it)).find())
                .toList();
    }

    @Test
    void onlyTheClientSpellsGatewayPaths() {
        assertThat(classesWith("/v3/")).isNotEmpty().allMatch(it -> it.startsWith("common/client/"));
    }

    @Test
    void oneFunctionPicksTheLeaderByItsTerm() {
        assertThat(classesWith("(?is)\\.max\\(\\s*Comparator[^;]*term")).containsExactly("labctl/lab/status/LabStatus");
    }

    /** The others ask about a node that they know, or show its role. */
    @Test
    void nothingElseSearchesTheNodesForALeader() {
        assertThat(classesWith("(Node(Status|Report)::|\\.)isLeader\\b").stream()
                        .filter(it -> it.matches("(labctl|features)/(?!lab/status/).*")))
                .containsExactly(
                        "labctl/cli/lifecycle/RestartCommand",
                        "labctl/teach/lesson/LabObserver",
                        "labctl/teach/view/source/NodeHealthTracker",
                        "labctl/teach/view/source/NodeWatcher");
    }

    @Test
    void oneHandleKillsBackgroundProcesses() {
        assertThat(classesWith("(?s)ProcessHandle\\.of\\(.*destroyForcibly"))
                .containsExactly("drivers/local/DetachedProcess");
    }

    /** The runner is a command itself, and a process group starts labctl as a program. */
    @Test
    void stepsUseNoCommandClasses() {
        assertThat(classesWith("import turtlelab\\.labctl\\.cli\\.").stream()
                        .filter(it -> it.startsWith("features/") && !it.startsWith("features/runner/")))
                .containsExactly("features/process/ProcessGroup");
    }
}
