package turtlelab.common.base;

import java.time.Duration;

/** A source of monotonic time that can also sleep. Tests substitute a manual clock. */
public interface Clock {
    /** The system clock. */
    Clock SYSTEM = new Clock() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void pause(Duration length) throws InterruptedException {
            Thread.sleep(length);
        }
    };

    /** Monotonic nanoseconds from some origin. */
    long nanos();

    /** Waits this long. */
    void pause(Duration length) throws InterruptedException;

    /** How long ago a reading was taken. */
    default Duration since(long reading) {
        return Duration.ofNanos(nanos() - reading);
    }
}
