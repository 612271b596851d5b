package turtlelab.node.app.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import turtlelab.node.app.Ending;
import turtlelab.node.base.Time;

final class EndingTest {
    private final Ending ending = new Ending(Path.of("/data"), Time.SYSTEM);

    @Test
    void anInconsistentPeerDoesNotEndThisNode() {
        ending.peerInconsistent("two leaders in term 2");
        assertThat(ending.reason()).isNotDone();
    }

    /**
 * Regression: a node on a full disk exited before its message was logged.
 */
    @Test
    void theReasonIsToldBeforeAnybodyActsOnIt() {
        var cause = new Cause("a bug");
        var toldInTime = ending.reason().thenApply(_ -> cause.told.get());
        ending.failed("the log cannot be written", cause);
        assertThat(toldInTime).isCompletedWithValue(true);
    }

    /**
 * One line for the operator; a stack trace would not help.
 */
    @Test
    void aFullDiskIsToldWithoutATrace() {
        var cause = new Cause("No space left on device");
        ending.failed("the thread apply failed", cause);
        assertThat(ending.reason()).isCompletedWithValue(Ending.Reason.FAILED);
        assertThat(cause.told).isFalse();
    }

    @Test
    void theFirstReasonCounts() {
        ending.removed();
        ending.failed("and now this", new Cause("a bug"));
        assertThat(ending.reason()).isCompletedWithValue(Ending.Reason.REMOVED);
    }

    /**
 * An exception that records being printed, which is what the logger does with it.
 */
    private static final class Cause extends IOException {
        private final AtomicBoolean told = new AtomicBoolean();

        Cause(String why) {
            super(why);
        }

        @Override
        public void printStackTrace(PrintStream out) {
            told.set(true);
        }
    }
}
