package turtlelab.classroom.incident.run;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.classroom.incident.canary.CanaryProcess;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.ExerciseEnvironment;
import turtlelab.classroom.lesson.run.LessonPrograms;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.labctl.fault.FaultStore;

/** A launcher that sets up an incident on new local processes, or on empty machines. */
public record IncidentLauncher(ExerciseEnvironment host, LessonTarget target, RandomGenerator random) {
    /** Why the incident cannot run here, with the fix. */
    public Optional<String> obstacle(RawLesson files) {
        return new LessonPrograms(host.programs(), files.parseIncident().lesson(), target)
                .obstacle(host.machines())
                .map(it -> files.name() + " cannot start, since " + it);
    }

    /**
     * Returns once the symptoms are visible and the timer has started.
     *
     * @param files with one text only
     * @param blind whether to hide the incident's name
     */
    public void start(RawLesson files, boolean blind) throws InterruptedException {
        var store = new IncidentStore(host.folder());
        store.discard();
        store.prepare();
        try {
            var roles = IncidentRoles.draw(random);
            var exercise = IncidentExercise.setUp(host, files, roles, target);
            new CanaryProcess(host.folder())
                    .ensureRunning(store.path(), exercise.definition().canaryNode(), IncidentSession.MAX_DURATION);
            var attempt = new IncidentAttempt(
                    files.name(), roles.toCast(), blind, FaultStore.now(), List.of(), exercise.describe());
            store.commands().enable();
            store.save(attempt);
        } finally {
            if (!store.isOpen()) {
                store.discard();
            }
        }
    }

    /** The index, among so many incidents, that a number stands for. */
    public static int draw(long number, int count) {
        return new SplittableRandom(number).nextInt(count);
    }
}
