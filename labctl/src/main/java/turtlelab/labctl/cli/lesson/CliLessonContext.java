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
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.teach.lesson.LessonHost;

/** An adapter that gives lessons access to this run of labctl. */
final class CliLessonContext implements LessonHost {
    private final LabOptions options;
    private final LabFolder folder;
    private Optional<LiveLab> lab = Optional.empty();

    CliLessonContext(LabOptions options) {
        this.options = options;
        folder = options.folder();
    }

    @Override
    public LabFolder folder() {
        return folder;
    }

    @Override
    public ProgramLocator programs() {
        return options.session().context().programLocator();
    }

    @Override
    public Clock time() {
        return options.session().context().time();
    }

    /** Cached while the lab's record is unchanged, to reuse its connections. */
    @Override
    public Optional<LiveLab> existingLab() {
        var recorded = folder.recorded();
        if (!recorded.equals(lab.map(LiveLab::lab))) {
            lab = recorded.map(this::live);
        }
        return lab;
    }

    @Override
    public Lab described() {
        if (!folder.isRecorded()) {
            options.session().seat().ifPresent(options.session().registry()::checkFree);
        }
        return options.described();
    }

    @Override
    public Optional<LiveLab> machines() {
        return existingLab()
                .or(() -> LabOptions.findIn(options.session().in(folder.path().resolveSibling(""))))
                .filter(it -> it.driver() instanceof MachineDriver);
    }

    @Override
    public LiveLab live(Lab spec) {
        var session = options.session();
        var driver = session.drivers().open(spec.driver(), folder.path());
        return new LiveLab(spec, folder, driver, session.context());
    }

    @Override
    public CommandResult run(List<String> args, String input) {
        return runIn(Objects.requireNonNull(folder.path().getParent()), args, input);
    }

    /** Runs a command in this folder, without the learner's endpoints and credentials. */
    CommandResult runIn(Path where, List<String> args, String input) {
        var output = new ByteArrayOutputStream();
        var print = new PrintStream(output, true, UTF_8);
        var session = options.session();
        var environment = new HashMap<>(session.environment());
        // etcdctl rejects a flag beside its variable.
        boolean keepsTimeouts = args.stream().noneMatch(it -> it.contains("-timeout"));
        environment
                .keySet()
                .removeIf(
                        it ->
                                it.startsWith("ETCDCTL_")
                                        && !(keepsTimeouts && it.endsWith("_TIMEOUT")));
        var streams = new StdStreams(new ByteArrayInputStream(input.getBytes(UTF_8)), print, print);
        var quiet = session.with(streams, Terminal.none()).with(environment).in(where);
        return new CommandResult(options.invoker().call(quiet, args), output.toString(UTF_8));
    }

    @Override
    public void showProgress(String line) {
        options.session().streams().err().println(line);
    }
}
