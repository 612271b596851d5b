package turtlelab.classroom.lesson.progress;

/**
 * A learner's progress in the current lesson. Times are wall-clock milliseconds.
 * @param lesson its name
 * @param minutes the author's estimate for the lesson
 * @param step from 1
 * @param began when the lesson was started or reset
 * @param lastMet when a step was last met, or else when the lesson began
 * @param attempts checks in this lesson
 * @param failedInARow failed checks since a step was last met
 * @param hints hints requested in this lesson
 */
public record Progress(
        String lesson,
        int minutes,
        int step,
        int steps,
        long began,
        long lastMet,
        int attempts,
        int failedInARow,
        int hints,
        AtStep here) {
    private static final long NOT_YET = Long.MAX_VALUE;

    /**
 * The state of the current step.
 * @param chosen the number of the predicted answer; 0 if none
 * @param told whether the step's result was printed, so that {@code next} need not print it
 */
    public record AtStep(long began, boolean met, int hints, int chosen, boolean told) {}

    /**
 * Returns the progress before the first step's lab exists.
 */
    public static Progress begin(String lesson, int minutes, int steps, long now) {
        return new Progress(lesson, minutes, 1, steps, now, now, 0, 0, 0, fresh());
    }

    private static AtStep fresh() {
        return new AtStep(NOT_YET, false, 0, 0, false);
    }

    /** Whether this step is met; it stays so, whatever becomes of the cluster. */
    public boolean met() {
        return here.met();
    }

    public boolean isFinished() {
        return met() && step == steps;
    }

    /** After a check that the learner has asked for. */
    public Progress checked() {
        int failed = met() ? 0 : failedInARow + 1;
        return new Progress(
                lesson, minutes, step, steps, began, lastMet, attempts + 1, failed, hints, here);
    }

    public Progress metAt(long now) {
        var done = new AtStep(here.began(), true, here.hints(), here.chosen(), false);
        return met()
                ? this
                : new Progress(lesson, minutes, step, steps, began, now, attempts, 0, hints, done);
    }

    public Progress hinted() {
        var more = new AtStep(here.began(), met(), here.hints() + 1, here.chosen(), here.told());
        return with(step, hints + 1, more);
    }

    public Progress predicted(int answer) {
        var said = new AtStep(here.began(), met(), here.hints(), answer, here.told());
        return with(step, hints, said);
    }

    public Progress told() {
        return with(
                step, hints, new AtStep(here.began(), met(), here.hints(), here.chosen(), true));
    }

    /**
 * Whether the step's lab is ready, so that observations count.
 */
    public boolean hasBegun() {
        return here.began() != NOT_YET;
    }

    public boolean isAtTheStepOf(Progress other) {
        return began == other.began && step == other.step;
    }

    public Progress begunAt(long now) {
        return with(step, hints, new AtStep(now, false, here.hints(), here.chosen(), false));
    }

    /** Before the step after this one. */
    public Progress next() {
        return with(step + 1, hints, fresh());
    }

    private Progress with(int at, int used, AtStep there) {
        return new Progress(
                lesson, minutes, at, steps, began, lastMet, attempts, failedInARow, used, there);
    }
}
