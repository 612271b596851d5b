package turtlelab.labctl.lesson;

import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.Call;
import turtlelab.classroom.lesson.check.Moment;
import turtlelab.classroom.lesson.check.Scene;
import turtlelab.classroom.lesson.format.BadLesson;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Streams;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.lab.commands.CommandLog;

/**
 * A capture of one command run during a lesson, which it adds to the lesson's history.
 */
public final class Witness {
    /** The name of lessons among the readers of the {@link CommandLog}. */
    static final String READER = "lesson";

    /**
 * Set for nested commands, which the learner did not type.
 */
    private static final String WITHIN = "LABCTL_WITNESSED";

    private static final Set<String> UNATTENDED = Set.of("lesson", "view", "room", "help");

    /** They hand the terminal to another program, or ask for passwords. */
    private static final Set<String> UNHEARD =
            Set.of("exec", "lock", "watch", "exec-watch", "user", "auth", "snapshot");

    private final LabFolder folder;
    private final Desk desk;
    private final List<String> words;
    private final Map<String, String> environment;
    private final Echo echo = new Echo();
    private final boolean wasForeign;

    /**
 * Creates a capture for the command with these arguments.
 */
    public Witness(LabFolder folder, List<String> words, Map<String, String> environment) {
        this.folder = folder;
        this.desk = new Desk(folder);
        this.words = words;
        this.environment = environment;
        this.wasForeign = folder.isRecorded() && folder.kept(Tutor.MARK).isEmpty();
    }

    /**
 * Whether an active lesson needs this command captured.
 */
    public static boolean isWanted(
            LabFolder folder, List<String> words, Map<String, String> environment) {
        return new CommandLog(folder, READER).isOn()
                && !environment.containsKey(WITHIN)
                && !UNATTENDED.contains(words.getFirst())
                && Collections.disjoint(words, List.of("-h", "--help"))
                && !Services.isOne(words);
    }

    /**
 * The environment for the command.
 */
    public Map<String, String> environment() {
        var marked = new HashMap<>(environment);
        marked.put(WITHIN, "true");
        return marked;
    }

    /**
 * Restarts a service that the command needs; returns the streams for the command.
 */
    public Streams begin(Streams streams) {
        try {
            var progress = desk.progress().filter(it -> it.hasBegun() && !it.isFinished());
            if (progress.isPresent() && Services.mayServe(words.getFirst())) {
                new Services(folder).start(desk.draft().read().startOf(progress.get().step()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (BadLesson _) {
            return streams; // the lesson's files are damaged; the next check reports it
        }
        return Collections.disjoint(Call.beforeKeys(words), UNHEARD)
                ? new Streams(streams.in(), echo.of(streams.out()), echo.of(streams.err()))
                : streams;
    }

    /**
 * Records the finished command. A failure here does not change its exit code.
 */
    public void end(int exit, Supplier<Optional<LiveLab>> lab) {
        try {
            var runs = desk.progress().filter(it -> !it.isFinished());
            if (runs.isPresent()) {
                note(desk.draft().read(), exit, lab);
            }
            if (words.contains("down") && !folder.isRecorded()) {
                new Services(folder).stop();
                if (runs.isEmpty()) {
                    new CommandLog(folder, READER).switchOff();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (BadLesson | LabFailure | UncheckedIOException _) {
            return; // the next check hits the same error and reports it
        }
    }

    private void note(Lesson lesson, int exit, Supplier<Optional<LiveLab>> lab)
            throws InterruptedException {
        if (!wasForeign && folder.isRecorded() && lesson.uses(words.getFirst())) {
            folder.keep(Tutor.MARK, lesson.name()); // the lesson has asked for this lab
        }
        long at = Book.now();
        var scene =
                new Tutor(folder, lab, Programs.ofThisMachine(environment)).scene(lesson, false);
        desk.history().add(new Moment(at, new Call(words, exit, echo.text(), at(scene)), scene));
    }

    /**
 * The single node that the command targets, by its arguments or else its environment.
 */
    private String at(Scene scene) {
        var typed = String.join(" ", words);
        var named =
                typed.contains("-endpoint")
                        ? typed
                        : environment.getOrDefault("ETCDCTL_ENDPOINTS", "");
        var meant =
                scene.nodes().stream()
                        .filter(it -> named.contains(it.client().replaceFirst(".*//", "")))
                        .toList();
        return meant.size() == 1 ? meant.getFirst().name() : "";
    }
}
