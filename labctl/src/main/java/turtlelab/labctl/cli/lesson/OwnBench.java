package turtlelab.labctl.cli.lesson;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Streams;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.lesson.Workbench;
import turtlelab.labctl.render.Terminal;

/**
 * An adapter that gives lessons access to this run of labctl.
 */
final class OwnBench implements Workbench {
    private final LabOptions options;
    private final LabFolder folder;
    private Optional<LiveLab> lab = Optional.empty();

    OwnBench(LabOptions options) {
        this.options = options;
        folder = options.folder();
    }

    @Override
    public LabFolder folder() {
        return folder;
    }

    @Override
    public Programs programs() {
        return options.session().surroundings().programs();
    }

    @Override
    public Clock time() {
        return options.session().surroundings().time();
    }

    /**
 * Cached while the lab's record is unchanged, to reuse its connections.
 */
    @Override
    public Optional<LiveLab> raised() {
        var recorded = folder.raised();
        if (!recorded.equals(lab.map(LiveLab::lab))) {
            lab = recorded.map(this::live);
        }
        return lab;
    }

    @Override
    public Lab described() {
        return options.planned(Optional.empty()).lab();
    }

    @Override
    public LiveLab live(Lab meant) {
        var session = options.session();
        var driver = session.drivers().open(meant.driver(), folder.path());
        return new LiveLab(meant, folder, driver, session.surroundings());
    }

    @Override
    public Ran run(List<String> words, String input) {
        return runIn(Objects.requireNonNull(folder.path().getParent()), words, input);
    }

    /**
 * Runs a command in this folder, without the learner's ETCDCTL variables.
 */
    Ran runIn(Path where, List<String> words, String input) {
        var said = new ByteArrayOutputStream();
        var print = new PrintStream(said, true, UTF_8);
        var session = options.session();
        var environment = new HashMap<>(session.environment());
        environment.keySet().removeIf(it -> it.startsWith("ETCDCTL_"));
        var streams = new Streams(new ByteArrayInputStream(input.getBytes(UTF_8)), print, print);
        var quiet = session.with(streams, Terminal.none()).with(environment).in(where);
        return new Ran(options.caller().call(quiet, words), said.toString(UTF_8));
    }

    @Override
    public void tell(String line) {
        options.session().streams().err().println(line);
    }
}
