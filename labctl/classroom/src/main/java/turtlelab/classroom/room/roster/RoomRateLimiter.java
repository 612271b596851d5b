package turtlelab.classroom.room.roster;

import java.time.Duration;

/** A token bucket that allows a burst, then one request per interval. Times are milliseconds. */
final class RoomRateLimiter {
    private final long interval;
    private final long capacity;
    private long credit;
    private long refilledAt;

    RoomRateLimiter(int burst, Duration interval) {
        this.interval = interval.toMillis();
        capacity = burst * this.interval;
        credit = capacity;
    }

    boolean hasToken(long now) {
        credit = Math.min(capacity, credit + Math.max(0, now - refilledAt)); // a clock may be set back
        refilledAt = now;
        return credit >= interval;
    }

    /** Takes a token, if one is available. */
    boolean tryAcquire(long now) {
        boolean hasToken = hasToken(now);
        credit -= hasToken ? interval : 0;
        return hasToken;
    }
}
