package turtlelab.classroom.lesson.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.classroom.command.CommandEffect;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.check.RecordedCommand;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.observe.ObservationRecorder;
import turtlelab.classroom.slowmotion.MoveLog;
import turtlelab.classroom.slowmotion.RuleSwitch;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;

/** A capture of one command run during a lesson, which it adds to the lesson's history. */
public final class CommandCapture {
    /** The name of lessons among the readers of the {@link CommandLog}. */
    static final String READER = "lesson";

    /** Set for nested commands, which the participant did not type. */
    static final String NESTED = "LABCTL_WITNESSED";

    private final LabFolder folder;
    private final ProgressStore store;
    private final List<String> args;
    private final ParsedCommand command;
    private final Map<String, String> environment;
    private final OutputTee tee = new OutputTee();
    private final boolean wasForeign;

    /** Creates a capture for the command with these arguments. */
    public CommandCapture(LabFolder folder, List<String> args, Map<String, String> environment) {
        this.folder = folder;
        this.store = new ProgressStore(folder);
        this.args = args;
        this.command = ParsedCommand.ofRecorded(args);
        this.environment = environment;
        this.wasForeign =
                folder.isRecorded() && folder.saved(ProgressStore.OWNER_KEY).isEmpty();
    }

    /** Whether an active lesson needs this command captured. */
    public static boolean isWanted(LabFolder folder, List<String> args, Map<String, String> environment) {
        if (!new CommandLog(folder, READER).isEnabled() || environment.containsKey(NESTED)) {
            return false;
        }
        var command = ParsedCommand.ofRecorded(args);
        boolean isGraded =
                command.effect() != CommandEffect.META || (command.has(CommandTrait.GRADED) && !command.isOn("help"));
        return isGraded && !LessonServices.isService(args);
    }

    /** The environment for the command. */
    public Map<String, String> environment() {
        var marked = new HashMap<>(environment);
        marked.put(NESTED, "true");
        return marked;
    }

    /** Prepares the lesson for the command, and returns the streams for it. */
    public StdStreams begin(StdStreams given, Supplier<Optional<LiveLab>> lab) {
        var streams = given;
        try {
            var progress = store.progress().filter(it -> it.hasBegun() && !it.isFinished());
            if (progress.isPresent()) {
                new ObservationRecorder(store, lab, store.draft().parse()).flush();
            }
            if (new MoveLog(folder.moves()).isEnabled()) {
                var input = "";
                if (command.readsInput() && !isTerminal(given)) { // an undo needs the input to repeat the command
                    var bytes = given.in().readAllBytes();
                    input = new String(bytes, UTF_8);
                    streams = new StdStreams(
                            new ByteArrayInputStream(bytes), given.out(), given.err(), given.isErrSeparate());
                }
                new MoveRecorder(lab.get().orElseThrow())
                        .record(args, input, environment.getOrDefault("ETCDCTL_ENDPOINTS", ""));
            }
            if (progress.isPresent() && LessonServices.mayBeNeededBy(args.getFirst())) {
                new LessonServices(folder)
                        .start(store.draft().parse().startOf(progress.get().step()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (InvalidLessonException | LabException | UncheckedIOException | IOException _) {
            return streams; // the next check hits the same error and reports it
        }
        boolean needsOwnStreams = command.has(CommandTrait.TAKES_TERMINAL) || command.has(CommandTrait.ASKS_PASSWORD);
        return needsOwnStreams ? streams : streams.wrap(tee::wrap);
    }

    /** Whether a person types the input, who must see the command's prompts first. */
    @SuppressWarnings("SystemConsoleNull") // a process without a terminal has no console
    private static boolean isTerminal(StdStreams streams) {
        var console = System.console();
        return streams.in().equals(System.in) && console != null && console.isTerminal();
    }

    /** Records the finished command. A failure here does not change its exit code. */
    public void end(int exit, Supplier<Optional<LiveLab>> lab) {
        try {
            if (command.has(CommandTrait.STARTS_NODES) || command.effect() == CommandEffect.CHANGES_FAULTS) {
                lab.get().map(RuleSwitch::new).ifPresent(RuleSwitch::restore);
            }
            var runs = store.progress().filter(it -> !it.isFinished());
            // A setup takes dozens of steps in time, and nothing grades them.
            if (runs.isPresent() && (runs.get().hasBegun() || !command.name().equals("labctl time"))) {
                record(store.draft().parse(), exit, lab);
            }
            if (command.name().equals("labctl down") && !folder.isRecorded()) {
                new LessonServices(folder).stop();
                if (runs.isEmpty()) {
                    new CommandLog(folder, READER).disable();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (InvalidLessonException | LabException | UncheckedIOException _) {
            return; // the next check hits the same error and reports it
        }
    }

    private void record(Lesson lesson, int exit, Supplier<Optional<LiveLab>> lab) throws InterruptedException {
        if (!wasForeign && folder.isRecorded() && lesson.uses(args.getFirst())) {
            folder.save(ProgressStore.OWNER_KEY, lesson.name()); // the lesson has asked for this lab
        }
        long at = FaultStore.now();
        var state = new StepChecker(folder, lab, ProgramLocator.ofThisMachine(environment)).observe(lesson, false);
        store.history()
                .add(LessonObservation.of(at, new RecordedCommand(args, exit, tee.text(), targetNode(state)), state));
    }

    /** The single node that the command targets, by its arguments or else its environment. */
    private String targetNode(ObservedLab state) {
        var typed = String.join(" ", args);
        var named = typed.contains("-endpoint") ? typed : environment.getOrDefault("ETCDCTL_ENDPOINTS", "");
        var targets = state.nodes().stream()
                .filter(it -> named.contains(it.client().replaceFirst(".*//", "")))
                .toList();
        return targets.size() == 1 ? targets.getFirst().name() : "";
    }
}
