package turtlelab.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskErrorsTest {
    private static final Path FOLDER = Path.of("/data/turtle1");
    private static final Path FILE = FOLDER.resolve("member/state.mv");

    @Test
    void aFullDiskIsReportedWithTheFileTheReasonAndTheFix() {
        var full = DiskErrors.withFile(FILE, new IOException("No space left on device"));
        var failure = new IllegalStateException("writing failed", new UncheckedIOException(full));
        assertThat(DiskErrors.describe(failure, FOLDER))
                .hasValue("the disk is full: /data/turtle1/member/state.mv: No space left on device;"
                        + " free some space, then start this node again: nothing that was acknowledged is lost");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Disk quota exceeded", "Read-only file system", "Too many open files", "Input/output error"})
    void eachKnownSystemErrorIsRecognized(String reason) {
        assertThat(DiskErrors.describe(new IOException(reason), FOLDER))
                .hasValueSatisfying(told -> assertThat(told)
                        .contains("a file in /data/turtle1: " + reason)
                        .contains("again"));
        assertThat(DiskErrors.describe(new FileSystemException("/f", null, reason), FOLDER))
                .hasValueSatisfying(told -> assertThat(told).contains("/f: " + reason));
    }

    @Test
    void aFileOfAnotherUserIsReportedWithTheReason() {
        assertThat(DiskErrors.describe(new AccessDeniedException("/f"), FOLDER).orElseThrow())
                .contains("/f: Permission denied", "chown");
        assertThat(DiskErrors.describe(new FileSystemException("/f", null, "Operation not permitted"), FOLDER)
                        .orElseThrow())
                .contains("/f: Operation not permitted", "chown");
    }

    @Test
    void aBugIsNotADiskError() {
        assertThat(DiskErrors.describe(new IllegalStateException("No space left on device"), FOLDER))
                .isEmpty();
        assertThat(DiskErrors.describe(new IOException("the log is closed"), FOLDER))
                .isEmpty();
    }

    @Test
    void aSpecificExceptionTypeIsPreserved() {
        var closed = new ClosedChannelException();
        assertThat(DiskErrors.withFile(FILE, closed)).isSameAs(closed);
    }
}
