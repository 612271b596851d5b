package turtlelab.classroom.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.StepResult;
import turtlelab.classroom.lesson.engine.LessonEngine;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.common.base.LockFile;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.lab.LabFolder;

/**
 * The stored lesson state of one participant, in {@code .lab-lessons} beside the lab's directory
 * ({@code .lab-3-lessons} for a seat). It survives {@code down}. Several processes may use it at
 * once.
 */
public final class ProgressStore {
    /** Separates the messages in the trainer's notice. */
    public static final String NOTICE_SEPARATOR = "\n\n";

    /** The key under which a lab stores the name of the lesson that created it. */
    public static final String OWNER_KEY = "lesson";

    private static final JsonMapper JSON = ObservationLog.JSON;
    private static final String PROGRESS = "progress.json";

    private static final String FAILING = "failing-check";
    private static final String DEAD_END = "dead-end";
    private static final String OFFER = "offer";
    private static final String RESULTS = "results.json";
    private static final int MAX_RESULTS = 6;
    private final Path path;

    public ProgressStore(LabFolder folder) {
        this(folder.path().resolveSibling(folder.path().getFileName() + "-lessons"));
    }

    /** The store of an incident, which may run inside a lesson. */
    ProgressStore(Path path) {
        this.path = path;
    }

    /** The participant's progress; empty if no lesson is active. Contacts no node. */
    public Optional<LessonProgress> progress() {
        try {
            var text = read(PROGRESS);
            return text.isEmpty() ? Optional.empty() : Optional.of(JSON.readValue(text.get(), LessonProgress.class));
        } catch (JsonProcessingException _) {
            return Optional.empty(); // `lesson start` writes it anew
        }
    }

    /** The trainer's notice, kept until the participant has read it and continued. */
    public Optional<String> notice() {
        return read("notice");
    }

    /** Stores the trainer's notice, replacing an earlier one. */
    public void setNotice(String text) {
        write("notice", text);
    }

    /** Replaces the offer among the notice's messages. An empty line only withdraws it. */
    public void replaceOffer(String line) {
        var messages = new ArrayList<>(List.of(notice().orElse("").split(NOTICE_SEPARATOR, -1)));
        read(OFFER).ifPresent(messages::remove);
        messages.add(line);
        messages.removeIf(String::isEmpty);
        if (messages.isEmpty()) {
            dropNotice();
        } else {
            write(OFFER, line);
            setNotice(String.join(NOTICE_SEPARATOR, messages));
        }
    }

    /** Deletes the notice once the participant has read it and continued. */
    public void dropNotice() {
        FileTree.remove(path.resolve("notice"));
        FileTree.remove(path.resolve(OFFER));
    }

    /** The names of the completed lessons. */
    public List<String> finished() {
        return read("finished").orElse("").lines().toList();
    }

    /** The folder or pack that the latest lesson came from; empty for those of labctl. */
    public Optional<Path> origin() {
        return read("origin").filter(it -> !it.isEmpty()).map(Path::of);
    }

    /** Where the latest lesson ran. */
    public LessonTarget target() {
        return new LessonTarget(
                read("engine")
                        .filter(it -> it.startsWith(Engine.ETCD.id()))
                        .map(EngineChoice::parse)
                        .orElse(EngineChoice.TURTLED),
                read("machines").equals(Optional.of("true")));
    }

    /** The feedback of the latest check, while its step is unmet. Contacts no node. */
    public Optional<String> failingCheck() {
        return read(FAILING).filter(it -> !it.isEmpty());
    }

    /** Whether the latest check has found that the step cannot be completed. Contacts no node. */
    public boolean isAtDeadEnd() {
        return failingCheck().isPresent() && read(DEAD_END).equals(Optional.of("true"));
    }

    public void setDeadEnd(boolean isDeadEnd) {
        if (Boolean.parseBoolean(read(DEAD_END).orElse("")) != isDeadEnd) {
            write(DEAD_END, String.valueOf(isDeadEnd));
        }
    }

    public void setFailingCheck(String feedback) {
        if (!failingCheck().orElse("").equals(feedback)) {
            write(FAILING, feedback);
        }
    }

    /** The files that change when the participant or the trainer acts, in any process. */
    public List<Path> listChangingFiles() {
        return List.of(path.resolve(PROGRESS), path.resolve("notice"), history().file(), setup().file());
    }

    public SetupMarker setup() {
        return new SetupMarker(path.resolve("setup.json"));
    }

    public Path logCursors() {
        return path.resolve("log-cursors.json");
    }

    /** The files of the latest lesson, as they were when it was started. */
    public RawLesson draft() {
        return new RawLesson(
                read("folder").orElse(""),
                path.toString(),
                Map.of(
                        RawLesson.RULES, read(RawLesson.RULES).orElse(""),
                        RawLesson.TEXT, read(RawLesson.TEXT).orElse("")));
    }

    /**
     * A lesson's files, and where it runs.
     *
     * @param origin the folder or pack that it came from; empty for the lessons of labctl
     */
    public record LessonFiles(RawLesson source, Optional<Path> origin, LessonTarget target) {}

    /** What the latest lesson was started with. */
    public LessonFiles files() {
        return new LessonFiles(draft(), origin(), target());
    }

    /** Replaces the current lesson. */
    public void begin(RawLesson rawLesson, Optional<Path> origin, LessonTarget target, LessonProgress first) {
        clear();
        write("engine", target.choice().toString());
        write("machines", String.valueOf(target.onMachines()));
        rawLesson.files().forEach(this::write);
        write("folder", rawLesson.folder());
        write("origin", origin.map(Path::toString).orElse(""));
        try {
            Files.createDirectories(scratch());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(PROGRESS, json(first));
    }

    /** Clears the current lesson, but keeps the list of completed ones. */
    public void clear() {
        Stream.of(path.resolve(PROGRESS), history().file(), path.resolve(FAILING), logCursors(), scratch())
                .forEach(FileTree::remove);
    }

    /** Applies an event to the progress, unless that has moved to another step meanwhile. */
    public LessonProgress apply(Lesson lesson, LessonProgress seen, LessonEvent.ProgressEvent event) {
        try (var _ = LockFile.acquire(path.resolve("lock"))) {
            var now = progress().filter(it -> it.isAtTheStepOf(seen));
            var next = now.map(it -> LessonEngine.update(lesson, it, event));
            next.filter(it -> !next.equals(now)).ifPresent(this::store);
            return next.orElse(seen);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void store(LessonProgress progress) {
        write(PROGRESS, json(progress));
        if (setup().read().isEmpty()) { // a setup replays steps that the participant may never have done
            mergeResult(StepResult.of(progress));
        }
        if (progress.isFinished() && progress.skipped() == 0 && !finished().contains(progress.lesson())) {
            write("finished", read("finished").orElse("") + progress.lesson() + "\n");
        }
    }

    /** The results of the latest steps, of any lesson. A room asks for them often enough to miss none. */
    public List<StepResult> results() {
        try {
            return List.of(JSON.readValue(read(RESULTS).orElse("[]"), StepResult[].class));
        } catch (JsonProcessingException _) {
            return List.of(); // the next result writes the file anew
        }
    }

    public void addResult(StepResult result) {
        try (var _ = LockFile.acquire(path.resolve("lock"))) {
            mergeResult(result);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void mergeResult(StepResult result) {
        write(
                RESULTS,
                JSON.valueToTree(StepResult.merge(results(), List.of(result), MAX_RESULTS))
                        .toString());
    }

    private static String json(LessonProgress progress) {
        return JSON.valueToTree(progress).toString();
    }

    public ObservationLog history() {
        return new ObservationLog(path.resolve("history.jsonl"));
    }

    /** What the view has recorded of the lesson, across its labs. */
    public Path recording() {
        return path.resolve("recording.jsonl");
    }

    /** Where the view records: with the lesson while one runs, else with the lab. */
    public static Path recordingOf(LabFolder folder) {
        var store = new ProgressStore(folder);
        return Files.exists(store.path.resolve(PROGRESS)) ? store.recording() : folder.recording();
    }

    /** Whether this lab is that of an incident which the current lesson has not asked for. */
    public static boolean isReplacedByIncident(LabFolder folder) {
        return new IncidentStore(folder).ownsLab() && folder.saved(OWNER_KEY).isEmpty();
    }

    /** For files that solutions write. */
    public Path scratch() {
        return path.resolve("scratch");
    }

    /** The directory of background services. */
    public Path services() {
        return path.resolve("services");
    }

    private Optional<String> read(String name) {
        try {
            return Optional.of(Files.readString(path.resolve(name)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String name, String text) {
        try {
            AtomicFile.writePrivately(Files.createDirectories(path).resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
