package turtlelab.classroom.action;

import java.util.concurrent.locks.ReentrantLock;

/** A queue in which the commands of a lesson's Run buttons run one at a time, in the order of the clicks. */
public final class RunButtonQueue {
    private final ReentrantLock turn = new ReentrantLock(true);

    /** The command of one button. */
    public interface Task<T> {
        T run() throws InterruptedException;
    }

    /**
     * Runs the task after the earlier ones have ended.
     *
     * @param isTimePaused then the task does not wait, since an earlier one may need the message that it delivers
     */
    public <T> T run(boolean isTimePaused, Task<T> task) throws InterruptedException {
        if (isTimePaused) {
            return task.run();
        }
        turn.lockInterruptibly();
        try {
            return task.run();
        } finally {
            turn.unlock();
        }
    }
}
