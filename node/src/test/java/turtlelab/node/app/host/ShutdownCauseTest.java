package turtlelab.node.app.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import turtlelab.node.app.ShutdownCause;
import turtlelab.node.base.TimeSource;

final class ShutdownCauseTest {
    private final ShutdownCause shutdownCause = new ShutdownCause(Path.of("/data"), TimeSource.SYSTEM);

    @Test
    void anInconsistentPeerDoesNotStopThisNode() {
        shutdownCause.peerInconsistent("two leaders in term 2");
        assertThat(shutdownCause.reason()).isNotDone();
    }

    /** Regression: a node on a full disk exited before its message was logged. */
    @Test
    void theReasonIsLoggedBeforeItIsPublished() {
        var exception = new RecordingException("a bug");
        var toldInTime = shutdownCause.reason().thenApply(_ -> exception.logged.get());
        shutdownCause.failed("the log cannot be written", exception);
        assertThat(toldInTime).isCompletedWithValue(true);
    }

    /** One line for the operator; a stack trace would not help. */
    @Test
    void aFullDiskIsLoggedWithoutAStackTrace() {
        var exception = new RecordingException("No space left on device");
        shutdownCause.failed("the thread apply failed", exception);
        assertThat(shutdownCause.reason()).isCompletedWithValue(ShutdownCause.Reason.FAILED);
        assertThat(exception.logged).isFalse();
    }

    @Test
    void theFirstReasonWins() {
        shutdownCause.removed();
        shutdownCause.failed("and now this", new RecordingException("a bug"));
        assertThat(shutdownCause.reason()).isCompletedWithValue(ShutdownCause.Reason.REMOVED);
    }

    /** An exception that records being printed, which is what the logger does with it. */
    private static final class RecordingException extends IOException {
        private final AtomicBoolean logged = new AtomicBoolean();

        RecordingException(String why) {
            super(why);
        }

        @Override
        public void printStackTrace(PrintStream out) {
            logged.set(true);
        }
    }
}
