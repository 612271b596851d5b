package turtlelab.system.releases;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/**
 * The procedures of etcd's pages on maintenance, recovery and reconfiguration, as they spell them.
 */
@StartsCluster
class RunbookIT {

    private static final List<String> RUNBOOKS = List.of("maintenance", "recovery", "reconfiguration");

    @TempDir
    Path folder;

    @Test
    void maintenanceWorksWithTheBundledClients() throws Exception {
        follow("maintenance", "turtled", bundled(), bundled());
    }

    @Test
    void commonSlipsGetTheirHints() throws Exception {
        follow("slips", "turtled", bundled(), bundled());
    }

    @Tag(LongTags.ETCD_35)
    @ParameterizedTest
    @MethodSource("combinations")
    void eachWorksWithBothClientsOnBothEngines(String runbook, String engine, boolean isReal) throws Exception {
        var real = RealComponents.etcd35();
        // Our restore makes a directory for turtled only.
        follow(runbook, engine, isReal ? real : bundled(), isReal || !engine.equals("turtled") ? real : bundled());
    }

    static Stream<Arguments> combinations() {
        return RUNBOOKS.stream()
                .flatMap(it -> Stream.of(
                        Arguments.of(it, "turtled", false),
                        Arguments.of(it, "turtled", true),
                        Arguments.of(it, "etcd@3.5", false),
                        Arguments.of(it, "etcd@3.5", true)));
    }

    private static Path bundled() {
        return BuiltPrograms.program("labctl/bin/etcdctl").resolveSibling("");
    }

    private void follow(String runbook, String engine, Path clients, Path restorers) throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            Map.of(
                            "ENGINE",
                            engine,
                            "NET",
                            lab.network().prefix(),
                            "CLIENTS",
                            clients,
                            "RESTORERS",
                            restorers,
                            "TURTLED_JIT",
                            "c1",
                            "TURTLE_TOOLS_DOWNLOAD",
                            "no")
                    .forEach((name, value) -> lab.export(name, value.toString()));
            lab.export("PATH", System.getenv("PATH") + File.pathSeparator + restorers);
            lab.script(read("prelude") + read(runbook));
        }
    }

    private static String read(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/turtlelab/system/runbook", name + ".sh"));
    }
}
