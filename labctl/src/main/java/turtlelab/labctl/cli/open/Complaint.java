package turtlelab.labctl.cli.open;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Reason;
import turtlelab.join.tls.UnusableFile;

/**
 * A formatter of command failures for the user, with one line per error.
 */
public final class Complaint {

    private static final String FULL = "No space left on device";

    private Complaint() {}

    /**
 * The distinct error lines; none for a bug in labctl, which gets a stack trace instead.
 */
    public static List<String> about(Exception failure) {
        return switch (failure) {
            case LabFailure e -> withOthers(e);
            case UnusableFile e -> List.of(e.getMessage() + "; see `labctl certs show`");
            case UncheckedIOException e -> withOthers(e);
            default -> List.of();
        };
    }

    private static List<String> withOthers(Exception failure) {
        return Stream.concat(Stream.of(failure), Stream.of(failure.getSuppressed()))
                .map(Complaint::line)
                .distinct()
                .toList();
    }

    private static String line(Throwable failure) {
        return failure instanceof UncheckedIOException
                        && failure.getCause() instanceof IOException cause
                ? explain(cause)
                : String.valueOf(failure.getMessage());
    }

    /**
 * Describes a file error, whose cause is outside labctl and for the user to fix.
 */
    private static String explain(IOException e) {
        var what = String.valueOf(e.getMessage());
        if (what.contains(FULL)) {
            return "the disk is full (%s): free some space, see `df -h`, then try again"
                    .formatted(what);
        }
        return e instanceof FileSystemException file
                ? "cannot use %s: %s".formatted(file.getFile(), Reason.of(e))
                : "cannot use a file: " + what;
    }
}
