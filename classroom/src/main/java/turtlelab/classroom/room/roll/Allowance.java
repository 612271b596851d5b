package turtlelab.classroom.room.roll;

import java.time.Duration;

/** So many at once, then one for each pause. Times are milliseconds. */
final class Allowance {
    private final long pause;
    private final long most;
    private long saved;
    private long counted;

    Allowance(int atOnce, Duration pause) {
        this.pause = pause.toMillis();
        most = atOnce * this.pause;
        saved = most;
    }

    boolean isLeft(long now) {
        saved = Math.min(most, saved + Math.max(0, now - counted)); // a clock may be set back
        counted = now;
        return saved >= pause;
    }

    /** Uses one up, if one is left. */
    boolean take(long now) {
        boolean isLeft = isLeft(now);
        saved -= isLeft ? pause : 0;
        return isLeft;
    }
}
