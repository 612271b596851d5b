package turtlelab.system.transcript;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.lab.Engine;

/**
 * Maintenance transcripts, run on each engine with its own etcdctl, because data directories and
 * the tools that restore them are engine-specific.
 */
class MaintenanceTranscriptsIT {

    private final Engine engine = TranscriptRunner.chosenEngine();

    @TempDir
    Path folder;

    @BeforeAll
    static void build() throws Exception {
        TranscriptRunner.build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"full_disk.transcript", "snapshot.transcript"})
    void everyOutputMatchesTheTranscript(String name) throws IOException {
        var own = engine == Engine.ETCD ? TranscriptRunner.Etcdctl.DEBIANS : TranscriptRunner.Etcdctl.OURS;
        TranscriptRunner.on(engine, folder, own).run("", name);
    }
}
