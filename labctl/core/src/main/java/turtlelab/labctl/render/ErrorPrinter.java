package turtlelab.labctl.render;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.base.IoErrors;
import turtlelab.common.tls.TlsFileException;
import turtlelab.drivers.exec.LabException;

/** A formatter of command failures for the user, with one line per error. */
public final class ErrorPrinter {

    private static final String DISK_FULL = "No space left on device";

    private ErrorPrinter() {}

    /** The distinct error lines; none for a bug in labctl, which gets a stack trace instead. */
    public static List<String> lines(Exception failure) {
        return switch (failure) {
            case LabException e -> withSuppressed(e);
            case TlsFileException e -> List.of(e.getMessage() + "; see `labctl certs show`");
            case UncheckedIOException e -> withSuppressed(e);
            default -> List.of();
        };
    }

    private static List<String> withSuppressed(Exception failure) {
        return Stream.concat(Stream.of(failure), Stream.of(failure.getSuppressed()))
                .map(ErrorPrinter::line)
                .distinct()
                .toList();
    }

    private static String line(Throwable failure) {
        return failure instanceof UncheckedIOException && failure.getCause() instanceof IOException cause
                ? explain(cause)
                : String.valueOf(failure.getMessage());
    }

    /** Describes a file error, whose cause is outside labctl and for the user to fix. */
    private static String explain(IOException e) {
        var message = String.valueOf(e.getMessage());
        if (message.contains(DISK_FULL)) {
            return "the disk is full (%s): free some space, see `df -h`, then try again".formatted(message);
        }
        return e instanceof FileSystemException file
                ? "cannot use %s: %s".formatted(file.getFile(), IoErrors.describe(e))
                : "cannot use a file: " + message;
    }
}
