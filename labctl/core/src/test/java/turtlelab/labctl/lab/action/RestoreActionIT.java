package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.Drivers;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.render.ProgressReporter;

/** Tests restoring a new lab with etcd's tool, replaced by a script that records its arguments. */
class RestoreActionIT {
    private static final String TOOL = """
            #!/bin/sh
            case "$*" in *"$(cat "$3")"*) echo "Error: no luck" >&2; exit 1 ;; esac
            for word; do
                case $word in --data-dir=*) data=${word#*=} ;; esac
            done
            if [ "$2" = restore ]; then mkdir -p "$data/member" && echo "$*" >"$data/member/words"; fi
            """;

    @TempDir
    Path folder;

    private LiveLab lab;

    @BeforeEach
    void open() throws IOException {
        var state = new LabFolder(folder.resolve(".lab"));
        var turtles = TestLabs.threeTurtles(TestNetwork.allocate()).withEngine(Engine.ETCD);
        var driver = Drivers.open("local", state.path());
        lab = new LiveLab(turtles, state, driver, realShell());
        var tool = Files.writeString(folder.resolve("bin/etcdctl"), TOOL);
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void eachNodeIsRestoredWithItsOwnNameAndTheFullMembership() throws Exception {
        restore("never");

        assertThat(folder.resolve(".lab/turtle2/data/member/words"))
                .content()
                .contains("--name=turtle2", "--initial-cluster=turtle1=", ",turtle3=http")
                .contains("--skip-hash-check=true");
        assertThat(folder.resolve(".lab").toFile().list()).hasSize(3);
    }

    @Test
    void aChecksumIsVerifiedIfPresent() throws Exception {
        restore("x".repeat(512 + 32));

        assertThat(folder.resolve(".lab/turtle1/data/member/words")).content().contains("check=false");
    }

    @Test
    void whenOneNodeFailsNoneHasData() {
        assertThatThrownBy(() -> restore("--name=turtle3")).hasMessageContaining("--from: no luck");

        assertThat(lab.folder().path()).doesNotExist();
    }

    @Test
    void anExistingLabIsLeftAlone() {
        lab.folder().record(lab.spec());

        assertThatThrownBy(() -> restore("never")).hasMessageContaining("labctl restart --from");
    }

    @Test
    void existingDataIsLeftAlone() throws IOException {
        Files.createDirectories(folder.resolve(".lab/turtle2/data"));

        assertThatThrownBy(() -> restore("never")).hasMessageContaining("turtle2/data exists");
    }

    @Test
    void etcdIsNeverStartedOnTheDataOfATurtled() throws IOException {
        for (var node : lab.spec().nodes()) {
            var member = lab.driver().location(node).data().onHost().resolve("member");
            Files.createFile(Files.createDirectories(member).resolve("state.mv"));
        }

        assertThatThrownBy(new UpAction(lab, ProgressReporter.silent(), Duration.ofSeconds(5))::run)
                .hasMessageContainingAll("is the data dir of a turtled", "--engine etcd --from");
        assertThat(lab.folder().isRecorded()).as("or `down` would remove them").isFalse();
        assertThatThrownBy(() -> lab.launch(lab.spec().nodes().getFirst()))
                .hasMessageContaining("is the data dir of a turtled");
    }

    /** The file names the arguments on which the tool fails. */
    private void restore(String failsAt) throws Exception {
        var file = Files.writeString(folder.resolve("backup.db"), failsAt);
        new RestoreAction(lab, ProgressReporter.silent()).from(file, 0);
    }

    /** The host of a lab whose tools are scripts that really run. */
    private LiveLab.HostContext realShell() {
        var etcd = TestLabs.writeProgram(folder.resolve("bin/etcd"), "3.4.23");
        return new LiveLab.HostContext(
                new ProgramLocator(Optional.empty(), List.of(etcd.getParent())), new RecordingClock());
    }
}
