package turtlelab.classroom.lesson.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.DeadEndForecast;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.check.RecordedCommand;
import turtlelab.classroom.lesson.check.SafetyChecker;
import turtlelab.classroom.lesson.check.StepCondition;
import turtlelab.classroom.lesson.check.StepHistory;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.engine.LessonState;
import turtlelab.classroom.lesson.engine.MoveHistory;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.observe.LabObserver;
import turtlelab.classroom.lesson.observe.ObservationRecorder;
import turtlelab.classroom.slowmotion.MoveLog;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.Seat;

/** A checker that evaluates the current step against the lab and records the participant's progress. */
public final class StepChecker {

    /** The key under which a lab stores where its rule has stopped the repeated moves. */
    static final String RULE_EFFECT_KEY = "rule-effect";

    private final LabFolder folder;
    private final ProgressStore store;
    private final Supplier<Optional<LiveLab>> lab;
    private final ProgramLocator locator;
    private Optional<Map.Entry<RawLesson, Lesson>> parsed = Optional.empty();

    public StepChecker(LabFolder folder, Supplier<Optional<LiveLab>> lab, ProgramLocator programLocator) {
        this(folder, new ProgressStore(folder), lab, programLocator);
    }

    public StepChecker(
            LabFolder folder, ProgressStore store, Supplier<Optional<LiveLab>> lab, ProgramLocator programLocator) {
        this.folder = folder;
        this.store = store;
        this.lab = lab;
        this.locator = programLocator;
    }

    /** Whether a lesson has created the lab in this folder. */
    public static boolean ownsLab(LabFolder folder) {
        return folder.saved(ProgressStore.OWNER_KEY).isPresent();
    }

    /** Checks the step and records it if met; empty if no lesson is active. */
    public Optional<CheckedStep> check() throws InterruptedException {
        var progress = store.progress();
        if (progress.isEmpty()) {
            return Optional.empty();
        }
        var session = evaluate(readLesson(), progress.get());
        store.setDeadEnd(session.isDeadEnd());
        store.setFailingCheck(session.verdict().firstUnmet());
        boolean isMet = session.verdict().outcome() == StepVerdict.Outcome.MET;
        return Optional.of(isMet ? update(session, new LessonEvent.StepMet(FaultStore.now())) : session);
    }

    /** A view checks every second, and the files seldom change. */
    private synchronized Lesson readLesson() {
        var files = store.draft();
        if (parsed.filter(it -> it.getKey().equals(files)).isEmpty()) {
            parsed = Optional.of(Map.entry(files, files.parse()));
        }
        return parsed.orElseThrow().getValue();
    }

    /** Applies an event to the participant's stored progress. */
    public CheckedStep update(CheckedStep session, LessonEvent.ProgressEvent event) {
        return session.with(store.apply(session.lesson(), session.progress(), event));
    }

    /** The moves that the participant has made in this lab. */
    public MoveHistory readMoves() {
        var log = new MoveLog(folder.moves());
        return log.isFull() ? MoveHistory.TOO_LONG : new MoveHistory(log.read());
    }

    LessonState stateOf(Lesson lesson, LessonProgress progress) {
        return new LessonState(lesson, progress, readMoves());
    }

    private CheckedStep evaluate(Lesson lesson, LessonProgress progress) throws InterruptedException {
        var lessonSetup = lesson.startOf(progress.step());
        boolean isRecorded = !canRun(lesson, progress.step());
        if (!progress.hasBegun() || progress.met()) {
            var history = store.history().read();
            var last =
                    history.isEmpty() ? ObservedLab.NOTHING : history.getLast().scene();
            var verdict = progress.met() ? StepVerdict.MET : StepVerdict.NOT_READY;
            return new CheckedStep(
                    lesson,
                    progress,
                    names(lesson, last, history),
                    isRecorded,
                    verdict,
                    findResult(lesson, progress, history));
        }
        var timeline = timeline(lesson, progress);
        if (isRecorded) {
            return new CheckedStep(lesson, progress, timeline.placeholders(), true, StepVerdict.MET, Optional.empty());
        }
        boolean isGone =
                lessonSetup.size() > 0 && !folder.saved(ProgressStore.OWNER_KEY).equals(Optional.of(lesson.name()));
        var verdict = isGone
                ? StepVerdict.LAB_GONE
                : StepVerdict.grade(stateOf(lesson, progress), timeline, conditions(lesson, progress.step()));
        return new CheckedStep(
                lesson,
                progress,
                timeline.placeholders(),
                false,
                verdict,
                findResult(lesson, progress, timeline.observations()));
    }

    /** The step as it can be read while its lab is set up; empty while another lesson's files are still stored. */
    Optional<CheckedStep> preview(LessonProgress progress) {
        var lesson = readLesson();
        if (!lesson.name().equals(progress.lesson()) || lesson.steps().size() != progress.steps()) {
            return Optional.empty();
        }
        var names = names(lesson, lab.get().map(LabObserver::outline).orElse(ObservedLab.NOTHING), List.of());
        return Optional.of(new CheckedStep(lesson, progress, names, false, StepVerdict.NOT_READY, Optional.empty()));
    }

    private Optional<String> findResult(Lesson lesson, LessonProgress progress, List<LessonObservation> history) {
        var step = lesson.step(progress.step());
        if (step.repeatsMoves()) {
            return progress.hasBegun() ? folder.saved(RULE_EFFECT_KEY) : Optional.empty();
        }
        var checker = new SafetyChecker(observedIn(progress, history));
        return step.clauses()
                .flatMap(it -> it.get(CheckKeyword.VIOLATED).stream())
                .flatMap(it -> checker.findViolation(it).stream())
                .findFirst()
                .map("Violated! "::concat);
    }

    /** The page's actions that would make the step a dead end, each with the reason. */
    Map<String, String> forecastDeadEnds(CheckedStep session) {
        var observed = session.unmet().isEmpty() || session.isDeadEnd()
                ? List.<LessonObservation>of()
                : observedIn(session.progress(), store.history().read());
        return observed.isEmpty()
                ? Map.of()
                : new DeadEndForecast(
                                new StepHistory(observed, session.placeholders()),
                                conditions(session.lesson(), session.progress().step()))
                        .findAll();
    }

    private static List<LessonObservation> observedIn(LessonProgress progress, List<LessonObservation> history) {
        return history.stream().filter(it -> it.at() >= progress.here().began()).toList();
    }

    /** The conditions of a step that apply to the lab's engine. */
    public List<StepCondition> conditions(Lesson lesson, int step) {
        var engine = store.target().engineOf(lesson.startOf(step)).id();
        return lesson.step(step).check().stream()
                .filter(it -> it.appliesTo(engine))
                .toList();
    }

    ProgressStore store() {
        return store;
    }

    boolean canRun(Lesson lesson, int step) {
        return canCreate(lesson.startOf(step))
                && programs(lesson).obstacle(lesson.step(step)).isEmpty();
    }

    boolean canCreate(LessonSetup lessonSetup) {
        return locator.onPath("etcd").isPresent() || !lessonSetup.needsEtcd();
    }

    /** The observations of this step, including a new one. */
    public StepHistory timeline(Lesson lesson, LessonProgress progress) throws InterruptedException {
        var conditions = lesson.step(progress.step()).clauses();
        boolean measures =
                conditions.anyMatch(it -> it.get(CheckKeyword.WRITE_MS).isPresent());
        long at = FaultStore.now();
        var state = observe(lesson, measures);
        var history = store.history().read();
        if (history.isEmpty() || !history.getLast().scene().equals(state.unmeasured())) {
            store.history().add(LessonObservation.of(at, state.unmeasured()));
        }
        var since = observedIn(progress, history).stream();
        var observations =
                Stream.concat(since, Stream.of(LessonObservation.of(at, state))).toList();
        return new StepHistory(observations, names(lesson, state, history));
    }

    /** Marks the start of the step, from which events count for it, and returns the new progress. */
    public LessonProgress begin(Lesson lesson, LessonProgress progress) throws InterruptedException {
        var state = observe(lesson, false);
        long now = FaultStore.now();
        store.history().force(LessonObservation.of(now, state));
        return store.apply(lesson, progress, new LessonEvent.StepPrepared(now));
    }

    ObservedLab observe(Lesson lesson, boolean measures) throws InterruptedException {
        return new ObservationRecorder(store, lab, lesson).observe(measures);
    }

    /**
     * Records an answer to the step's question, with the state that decides whether it is right.
     */
    public void answer(Lesson lesson, String text) throws InterruptedException {
        var state = observe(lesson, false);
        store.history().add(LessonObservation.of(FaultStore.now(), RecordedCommand.answering(text), state));
    }

    LessonPrograms programs(Lesson lesson) {
        return new LessonPrograms(locator, lesson, store.target());
    }

    public LessonPlaceholders names(Lesson lesson, ObservedLab state, List<LessonObservation> history) {
        var values = new HashMap<>(programs(lesson).placeholders());
        values.put("host", folder.seat().map(Seat::host).orElse("127.0.0.1"));
        values.put("scratch", store.scratch().toString());
        values.put("certs", folder.certificates().toString());
        return new LessonPlaceholders(state, values).with(lesson.captures(), history);
    }
}
