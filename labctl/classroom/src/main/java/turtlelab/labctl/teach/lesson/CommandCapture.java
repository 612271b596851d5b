package turtlelab.labctl.teach.lesson;

import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.check.RecordedCommand;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.slowmotion.MoveLog;
import turtlelab.labctl.slowmotion.RuleSwitch;

/** A capture of one command run during a lesson, which it adds to the lesson's history. */
public final class CommandCapture {
    /** The name of lessons among the readers of the {@link CommandLog}. */
    static final String READER = "lesson";

    /** Set for nested commands, which the participant did not type. */
    static final String NESTED = "LABCTL_WITNESSED";

    private static final Set<String> IGNORED = Set.of("lesson", "view", "room", "help");

    /** They hand the terminal to another program, or ask for passwords. */
    private static final Set<String> INTERACTIVE =
            Set.of("exec", "lock", "watch", "exec-watch", "user", "auth", "snapshot");

    private final LabFolder folder;
    private final ProgressStore store;
    private final List<String> args;
    private final Map<String, String> environment;
    private final OutputTee tee = new OutputTee();
    private final boolean wasForeign;

    /** Creates a capture for the command with these arguments. */
    public CommandCapture(LabFolder folder, List<String> args, Map<String, String> environment) {
        this.folder = folder;
        this.store = new ProgressStore(folder);
        this.args = args;
        this.environment = environment;
        this.wasForeign =
                folder.isRecorded() && folder.saved(LessonChecker.OWNER_KEY).isEmpty();
    }

    /** Whether an active lesson needs this command captured. */
    public static boolean isWanted(LabFolder folder, List<String> args, Map<String, String> environment) {
        return new CommandLog(folder, READER).isEnabled()
                && !environment.containsKey(NESTED)
                && !IGNORED.contains(args.getFirst())
                && Collections.disjoint(args, List.of("-h", "--help"))
                && !LessonServices.isService(args);
    }

    /** The environment for the command. */
    public Map<String, String> environment() {
        var marked = new HashMap<>(environment);
        marked.put(NESTED, "true");
        return marked;
    }

    /** Prepares the lesson for the command, and returns the streams for it. */
    public StdStreams begin(StdStreams streams, Supplier<Optional<LiveLab>> lab) {
        try {
            var progress = store.progress().filter(it -> it.hasBegun() && !it.isFinished());
            if (progress.isPresent()) {
                new ObservationRecorder(store, lab, store.draft().parse()).flush();
            }
            if (new MoveLog(folder.moves()).isEnabled()) {
                new MoveRecorder(lab.get().orElseThrow())
                        .record(args, environment.getOrDefault("ETCDCTL_ENDPOINTS", ""));
            }
            if (progress.isPresent() && LessonServices.mayBeNeededBy(args.getFirst())) {
                new LessonServices(folder)
                        .start(store.draft().parse().startOf(progress.get().step()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (InvalidLessonException | LabException | UncheckedIOException _) {
            return streams; // the next check hits the same error and reports it
        }
        return Collections.disjoint(RecordedCommand.beforeKeys(args), INTERACTIVE) ? streams.wrap(tee::wrap) : streams;
    }

    /** Records the finished command. A failure here does not change its exit code. */
    public void end(int exit, Supplier<Optional<LiveLab>> lab) {
        try {
            if (args.getFirst().matches("start|restart|up|fault")) {
                lab.get().map(RuleSwitch::new).ifPresent(RuleSwitch::restore);
            }
            var runs = store.progress().filter(it -> !it.isFinished());
            // A setup takes dozens of steps in time, and nothing grades them.
            if (runs.isPresent() && (runs.get().hasBegun() || !args.getFirst().equals("time"))) {
                record(store.draft().parse(), exit, lab);
            }
            if (args.contains("down") && !folder.isRecorded()) {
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
            folder.save(LessonChecker.OWNER_KEY, lesson.name()); // the lesson has asked for this lab
        }
        long at = FaultStore.now();
        var state = new LessonChecker(folder, lab, ProgramLocator.ofThisMachine(environment)).observe(lesson, false);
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
