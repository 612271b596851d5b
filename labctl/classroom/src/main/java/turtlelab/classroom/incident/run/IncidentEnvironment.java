package turtlelab.classroom.incident.run;

import com.google.common.base.Suppliers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.classroom.command.CommandInterpreter;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.lesson.run.CapturingInvoker;
import turtlelab.classroom.lesson.run.ExerciseEnvironment;
import turtlelab.common.base.Clock;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.provider.CliSession;

/**
 * An adapter that gives an incident access to one lab. It shows no progress, which would reveal the
 * cause.
 *
 * @param session in the lab's folder
 * @param planned the lab that the setup begins with
 */
public record IncidentEnvironment(
        CommandInterpreter invoker, CliSession session, LabFolder folder, Supplier<LiveLab> planned)
        implements ExerciseEnvironment {
    /** On a busy machine the first call of a new JVM exceeds etcdctl's default timeouts. */
    private static final Map<String, String> TIMEOUTS =
            Map.of("ETCDCTL_DIAL_TIMEOUT", "30s", "ETCDCTL_COMMAND_TIMEOUT", "30s");

    /** A host for a lab that is yet to be created. */
    public static IncidentEnvironment of(LabWorkspace workspace, LiveLab planned) {
        return new IncidentEnvironment(
                workspace.interpreter(), sessionIn(workspace, planned.folder()), planned.folder(), () -> planned);
    }

    /** A host for the lab that the workspace select. */
    public static IncidentEnvironment of(LabWorkspace workspace) {
        return new IncidentEnvironment(
                workspace.interpreter(),
                sessionIn(workspace, workspace.folder()),
                workspace.folder(),
                Suppliers.memoize(workspace.finder()::existing)::get);
    }

    public static CliSession sessionIn(LabWorkspace workspace, LabFolder folder) {
        var environment = new HashMap<>(workspace.session().environment());
        environment.remove(Seat.VARIABLE);
        environment.putAll(TIMEOUTS);
        folder.seat().ifPresent(it -> environment.put(Seat.VARIABLE, it.toString()));
        return workspace.session().with(environment).in(folder.path().resolveSibling(""));
    }

    @Override
    public ProgramLocator programs() {
        return session.context().programLocator();
    }

    @Override
    public Clock time() {
        return session.context().time();
    }

    @Override
    public Optional<LiveLab> existingLab() {
        return folder.recorded().map(this::live);
    }

    @Override
    public LabSpec described() {
        return planned.get().spec();
    }

    @Override
    public Optional<LiveLab> machines() {
        return Optional.of(planned.get()).filter(it -> it.driver() instanceof MachineDriver);
    }

    @Override
    public LiveLab live(LabSpec lab) {
        return planned.get().withSpec(lab);
    }

    @Override
    public CommandResult run(List<String> args, String input) {
        return new CapturingInvoker(invoker, session).run(args, input);
    }

    @Override
    public void showProgress(String line) {}
}
