package turtlelab.classroom.lesson;

/**
 * A participant's progress in the current lesson. Times are wall-clock milliseconds.
 *
 * @param lesson its name
 * @param minutes the author's estimate for the lesson
 * @param step from 1
 * @param began when the lesson was started or reset
 * @param lastMet when a step was last met, or else when the lesson began
 * @param attempts checks in this lesson
 * @param failedInARow failed checks since a step was last met
 * @param hints hints requested in this lesson
 * @param skipped steps that were left before they were met
 */
public record LessonProgress(
        String lesson,
        int minutes,
        int step,
        int steps,
        long began,
        long lastMet,
        int attempts,
        int failedInARow,
        int hints,
        StepState here,
        int skipped) {
    private static final long NOT_YET = Long.MAX_VALUE;

    /**
     * The state of the current step.
     *
     * @param chosen the number of the predicted answer; 0 if none
     * @param told whether the step's result was printed, so that {@code next} need not print it
     */
    public record StepState(long began, boolean met, int hints, int chosen, boolean told) {}

    /** Returns the progress before the first step's lab exists. */
    public static LessonProgress begin(String lesson, int minutes, int steps, long now) {
        return new LessonProgress(lesson, minutes, 1, steps, now, now, 0, 0, 0, fresh(), 0);
    }

    private static StepState fresh() {
        return new StepState(NOT_YET, false, 0, 0, false);
    }

    /** Whether this step is met; it stays so, whatever becomes of the cluster. */
    public boolean met() {
        return here.met();
    }

    public boolean isFinished() {
        return met() && step == steps;
    }

    /** Whether {@code lesson next} goes on. A step that is not met can be skipped once the participant knows that. */
    public boolean mayBeLeft() {
        return met() || here.told();
    }

    /** After a check that the participant has asked for. */
    public LessonProgress checked() {
        int failed = met() ? 0 : failedInARow + 1;
        return new LessonProgress(
                lesson, minutes, step, steps, began, lastMet, attempts + 1, failed, hints, here, skipped);
    }

    public LessonProgress metAt(long now) {
        var done = new StepState(here.began(), true, here.hints(), here.chosen(), false);
        return met()
                ? this
                : new LessonProgress(lesson, minutes, step, steps, began, now, attempts, 0, hints, done, skipped);
    }

    public LessonProgress hinted() {
        var more = new StepState(here.began(), met(), here.hints() + 1, here.chosen(), here.told());
        return with(step, hints + 1, more);
    }

    public LessonProgress predicted(int answer) {
        var updated = new StepState(here.began(), met(), here.hints(), answer, here.told());
        return with(step, hints, updated);
    }

    public LessonProgress told() {
        return with(step, hints, new StepState(here.began(), met(), here.hints(), here.chosen(), true));
    }

    /** Whether the step's lab is ready, so that observations count. */
    public boolean hasBegun() {
        return here.began() != NOT_YET;
    }

    public boolean isAtTheStepOf(LessonProgress other) {
        return began == other.began && step == other.step;
    }

    public LessonProgress begunAt(long now) {
        return with(step, hints, new StepState(now, false, here.hints(), here.chosen(), false));
    }

    /** Before the step after this one. */
    public LessonProgress next() {
        return new LessonProgress(
                lesson,
                minutes,
                step + 1,
                steps,
                began,
                lastMet,
                attempts,
                failedInARow,
                hints,
                fresh(),
                met() ? skipped : skipped + 1);
    }

    /** Before the step of this number. */
    public LessonProgress before(int number) {
        return with(number, hints, fresh());
    }

    /** With the counts of an earlier attempt, and with its hints and prediction if it was here. */
    public LessonProgress continuing(LessonProgress earlier) {
        var kept = earlier.step == step ? earlier.here : here;
        return new LessonProgress(
                lesson,
                minutes,
                step,
                steps,
                began,
                lastMet,
                earlier.attempts,
                0,
                earlier.hints,
                new StepState(here.began(), met(), kept.hints(), kept.chosen(), false),
                skipped);
    }

    private LessonProgress with(int at, int used, StepState there) {
        return new LessonProgress(
                lesson, minutes, at, steps, began, lastMet, attempts, failedInARow, used, there, skipped);
    }
}
