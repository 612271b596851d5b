package turtlelab.classroom.room.roll;

import java.time.Duration;

/**
 * A token bucket that allows a burst, then one request per interval. Times are milliseconds.
 */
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

    /**
 * Takes a token, if one is available.
 */
    boolean take(long now) {
        boolean isLeft = isLeft(now);
        saved -= isLeft ? pause : 0;
        return isLeft;
    }
}
