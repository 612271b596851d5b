package turtlelab.classroom.lesson.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.common.base.Clock;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.provider.LabFinder;

/** An adapter that gives lessons access to this run of labctl. */
public final class LessonEnvironment implements ExerciseEnvironment {
    private final LabWorkspace workspace;
    private final LabFolder folder;
    private Optional<LiveLab> lab = Optional.empty();

    public LessonEnvironment(LabWorkspace workspace) {
        this.workspace = workspace;
        folder = workspace.folder();
    }

    @Override
    public LabFolder folder() {
        return folder;
    }

    @Override
    public ProgramLocator programs() {
        return workspace.session().context().programLocator();
    }

    @Override
    public Clock time() {
        return workspace.session().context().time();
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
            workspace.session().seat().ifPresent(workspace.session().registry()::checkFree);
        }
        return workspace.finder().describe(Optional.empty());
    }

    @Override
    public Optional<LiveLab> machines() {
        return existingLab()
                .or(() -> LabFinder.findIn(workspace.session().in(folder.path().resolveSibling(""))))
                .filter(it -> it.driver() instanceof MachineDriver);
    }

    @Override
    public LiveLab live(LabSpec spec) {
        var session = workspace.session();
        var driver = session.drivers().open(spec.driver(), folder.path());
        return new LiveLab(spec, folder, driver, session.context());
    }

    @Override
    public CommandResult run(List<String> args, String input) {
        return runIn(Objects.requireNonNull(folder.path().getParent()), args, input);
    }

    /** Runs a command in this folder. */
    public CommandResult runIn(Path where, List<String> args, String input) {
        return new CapturingInvoker(workspace.interpreter(), workspace.session().in(where)).run(args, input);
    }

    @Override
    public void showProgress(String line) {
        workspace.session().streams().err().println(line);
    }
}
