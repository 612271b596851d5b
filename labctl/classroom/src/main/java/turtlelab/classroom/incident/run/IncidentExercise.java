package turtlelab.classroom.incident.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.classroom.lesson.IncidentDefinition;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.ExerciseEnvironment;
import turtlelab.classroom.lesson.run.LessonLabBuilder;
import turtlelab.classroom.lesson.run.LessonLineRunner;
import turtlelab.classroom.lesson.run.StepChecker;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.SharedFile;

/** An incident as the lesson engine runs it: a hidden setup, a step of symptoms, and the repair. */
public final class IncidentExercise {
    private final ExerciseEnvironment host;
    private final ProgressStore store;
    private final StepChecker checker;
    private final IncidentDefinition definition;
    private final Lesson lesson;

    private IncidentExercise(ExerciseEnvironment host, ProgressStore store, IncidentRoles roles) {
        this.host = host;
        this.store = store;
        checker = new StepChecker(host.folder(), store, host::existingLab, host.programs());
        definition = store.draft().parseIncident(roles);
        lesson = definition.lesson();
    }

    /**
     * Creates the lab, and returns once the symptoms show.
     *
     * @param files with one text only
     */
    public static IncidentExercise setUp(
            ExerciseEnvironment host, RawLesson files, IncidentRoles roles, LessonTarget target)
            throws InterruptedException {
        var store = new IncidentStore(host.folder()).exercise();
        var progress = firstProgress(files);
        store.begin(files, Optional.empty(), target, progress);
        var exercise = new IncidentExercise(host, store, roles);
        exercise.causeSymptoms(progress.begunAt(0));
        exercise.checker.begin(exercise.lesson, store.apply(exercise.lesson, progress, new LessonEvent.StepLeft()));
        return exercise;
    }

    /** The exercise of an open attempt, whose lab exists. */
    public static IncidentExercise resume(ExerciseEnvironment host, IncidentAttempt attempt) {
        var incidents = new IncidentStore(host.folder());
        if (incidents.exercise().progress().isEmpty()) {
            migrate(incidents, attempt, host.existingLab().orElseThrow());
        }
        return new IncidentExercise(host, incidents.exercise(), IncidentRoles.of(attempt.cast()));
    }

    /** Version 0.1 kept neither the files nor an observation, only the ID of a damaged member. */
    private static void migrate(IncidentStore incidents, IncidentAttempt attempt, LiveLab lab) {
        var files = incidents.builtIn(attempt.name());
        var store = incidents.exercise();
        var target = new LessonTarget(EngineChoice.of(lab.spec().engine()), lab.driver() instanceof MachineDriver);
        store.begin(files, Optional.empty(), target, firstProgress(files).next().begunAt(attempt.began()));
        var members = SharedFile.read(incidents.path().resolve("member.txt")).stream()
                .map(it -> new ObservedLab.Member(it, "", false))
                .toList();
        var start = new ObservedLab(List.of(), "", members, 0, List.of(), Map.of(), ObservedLab.NO_WRITE, Map.of());
        store.history().force(LessonObservation.of(attempt.began(), start));
    }

    private static LessonProgress firstProgress(RawLesson files) {
        return LessonProgress.begin(files.name(), 0, IncidentDefinition.REPAIR, FaultStore.now());
    }

    private void causeSymptoms(LessonProgress progress) throws InterruptedException {
        var runner = new LessonLineRunner(host, checker, lesson, _ -> {}, true);
        var builder = new LessonLabBuilder(host, runner, progress);
        builder.build(lesson.lessonSetup());
        var symptoms = checker.conditions(lesson, IncidentDefinition.SYMPTOMS);
        var history = runner.await(progress, it -> it.findUnmet(symptoms).isEmpty());
        var missing = history.findUnmet(symptoms);
        if (!missing.isEmpty()) {
            throw builder.failed("a symptom is missing: " + history.explain(missing.getFirst()));
        }
    }

    /** The texts, expanded for this lab. */
    public Incident describe() {
        var history = store.history().read();
        return definition
                .incident()
                .expand(checker.names(lesson, history.getLast().scene(), history)::expand);
    }

    public IncidentDefinition definition() {
        return definition;
    }

    /**
     * The message of the first unmet condition, without the observation that would reveal the
     * cause.
     */
    public Optional<String> findProblem() throws InterruptedException {
        var history = checker.timeline(lesson, store.progress().orElseThrow());
        return history.findUnmet(checker.conditions(lesson, IncidentDefinition.REPAIR)).stream()
                .findFirst()
                .map(it -> history.placeholders().expand(it.otherwise()));
    }

    /**
     * Runs the solution, and returns its failures. It goes on, as the participant may have done a part.
     */
    public List<String> solve(Consumer<String> output) throws InterruptedException {
        var runner = new LessonLineRunner(host, checker, lesson, output, true);
        var failures = new ArrayList<String>();
        for (var line : lesson.step(IncidentDefinition.REPAIR).lines(LessonStep.Variant.SOLVE)) {
            runner.execute(line, store.progress().orElseThrow()).ifPresent(failures::add);
        }
        return failures;
    }
}
