package turtlelab.labctl.cli.lesson;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.teach.lesson.LessonHost;

/** An adapter that gives lessons access to this run of labctl. */
public final class CliLessonContext implements LessonHost {
    private final LabOptions options;
    private final LabFolder folder;
    private Optional<LiveLab> lab = Optional.empty();

    public CliLessonContext(LabOptions options) {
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
        if (!recorded.equals(lab.map(LiveLab::spec))) {
            lab = recorded.map(this::live);
        }
        return lab;
    }

    @Override
    public LabSpec described() {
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
    public LiveLab live(LabSpec spec) {
        var session = options.session();
        var driver = session.drivers().open(spec.driver(), folder.path());
        return new LiveLab(spec, folder, driver, session.context());
    }

    @Override
    public CommandResult run(List<String> args, String input) {
        return runIn(Objects.requireNonNull(folder.path().getParent()), args, input);
    }

    /** Runs a command in this folder. */
    CommandResult runIn(Path where, List<String> args, String input) {
        return new CapturingInvoker(options.invoker(), options.session().in(where)).run(args, input);
    }

    @Override
    public void showProgress(String line) {
        options.session().streams().err().println(line);
    }
}
