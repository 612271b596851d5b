package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.fixture.RecordedProgress;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;

/** Labs whose folders are moved and copied, with a daemon that writes a line when it starts. */
class RelocationNoticeIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(10);
    private static final String DAEMON = """
            mkdir -p "$ETCD_DATA_DIR"
            echo started >>"$ETCD_DATA_DIR/keys"
            exec sleep 300
            """;

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private final List<LiveLab> labs = new ArrayList<>();
    private final RecordedProgress progress = new RecordedProgress();
    private Path old;
    private LiveLab lab;
    private NodeSpec turtle;

    @BeforeEach
    void createLab() throws IOException, InterruptedException {
        old = folder.resolve("old");
        lab = open(old);
        turtle = lab.spec().nodes().getFirst();
        lab.folder().record(lab.spec());
        lab.create(List.of(turtle), _ -> {});
        lab.provision(turtle, BootstrapConfig.newCluster(lab.spec(), lab.driver()));
        launch(lab, 1);
    }

    private LiveLab open(Path where) throws IOException {
        var state = new LabFolder(where.resolve(".lab"));
        var hostContext = TestLabs.surroundings(folder);
        Files.writeString(folder.resolve("bin/etcd"), TestLabs.FAKE_ETCD + DAEMON);
        var driver = new LocalDriver(state.path());
        var opened = new LiveLab(TestLabs.threeTurtles(network).withNodes(1), state, driver, hostContext);
        labs.add(opened);
        return opened;
    }

    /** Starts the daemon for the nth time on this data. */
    private void launch(LiveLab where, int times) {
        where.launch(turtle);
        var keys = where.driver().location(turtle).data().onHost().resolve("keys");
        eventually("the daemon has noted start " + times, () -> Files.readAllLines(keys), it -> it.size() == times);
    }

    private void stop(LiveLab where) {
        assertThat(where.signal(turtle, Signal.KILL)).isTrue();
        eventually("the daemon is gone", () -> where.process(turtle), Optional::isEmpty);
    }

    private LiveLab copy() throws IOException {
        var copy = folder.resolve("copy");
        new LocalShell(TIMEOUT).expect(ShellCommand.of("cp", "-r", old.toString(), copy.toString()));
        return open(copy);
    }

    @AfterEach
    void end() {
        labs.forEach(it -> it.signal(turtle, Signal.KILL));
    }

    @Test
    void aRenamedLabKeepsItsData() throws Exception {
        stop(lab);
        var moved = open(Files.move(old, folder.resolve("new")));
        new RelocationNotice(moved, progress).print(List.of());
        launch(moved, 2);
        assertThat(old).doesNotExist();
        assertThat(progress.told())
                .containsExactly("this lab was moved from %s/.lab: it continues with its data here".formatted(old));
        new RelocationNotice(moved, progress).print(List.of());
        assertThat(progress.told()).hasSize(1);
    }

    @Test
    void aCopyAndItsOriginalHaveDataOfTheirOwn() throws Exception {
        stop(lab);
        var copy = copy();
        new RelocationNotice(copy, progress).print(List.of());
        launch(copy, 2);
        stop(copy);
        launch(lab, 2);
        assertThat(progress.told()).singleElement().asString().contains("another lab is in " + old);
    }

    @Test
    void theDaemonOfTheOriginalIsNotTheCopys() throws Exception {
        var copy = copy();
        assertThat(copy.process(turtle)).isEmpty();
        assertThat(copy.signal(turtle, Signal.KILL)).isFalse();
        assertThat(lab.process(turtle)).isPresent();
    }

    @Test
    void aDaemonIsFoundWhereItsFolderWasMovedWhileItRan() throws Exception {
        var moved = open(Files.move(old, folder.resolve("new")));
        assertThat(moved.process(turtle)).isPresent();
        new RelocationNotice(moved, progress).print(List.of(turtle));
        assertThat(progress.told()).last().asString().contains("turtle1").contains("restart");
        stop(moved);
        launch(moved, 2);
    }

    /**
     * Earlier releases started afresh at the old path, so the user must learn of data written
     * there.
     */
    @Test
    void dataWrittenToTheOldPathIsReported() throws Exception {
        stop(lab);
        var moved = open(Files.move(old, folder.resolve("new")));
        Files.createDirectories(old.resolve(".lab/turtle1/data"));
        new RelocationNotice(moved, progress).print(List.of());
        assertThat(progress.told())
                .last()
                .isEqualTo("data written to %s/.lab since the move stays there".formatted(old));
    }

    /** A custom data dir does not indicate a move. */
    @Test
    void dataThatAUserKeepsElsewhereStayThere() throws Exception {
        stop(lab);
        var conf = lab.driver().location(turtle).conf().onHost();
        var own = folder.resolve("fast disk/turtle1");
        Files.writeString(
                conf,
                Files.readString(conf)
                        .replace(lab.driver().location(turtle).data().toString(), own.toString()));
        lab.launch(turtle);
        eventually(
                "the daemon writes to the user's folder",
                () -> Files.readAllLines(own.resolve("keys")),
                it -> it.size() == 1);
    }
}
