package turtlelab.node.base;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A translator from file system failures to messages with the file, the reason and the fix. */
public final class DiskErrors {
    private static final String RESTART_HINT = ", then start this node again: nothing that was acknowledged is lost";
    private static final int MAX_CAUSE_DEPTH = 20;

    private static final String DENIED = "Permission denied";
    private static final String OWNER_HINT =
            "give it to the user that runs this node (`chown -R`), make it readable and writable" + RESTART_HINT;

    private static final List<KnownError> KNOWN = List.of(
            new KnownError(DENIED, "a file is not accessible", OWNER_HINT),
            new KnownError("Operation not permitted", "a file is not accessible", OWNER_HINT),
            new KnownError("No space left on device", "the disk is full", "free some space" + RESTART_HINT),
            new KnownError(
                    "Disk quota exceeded",
                    "the disk quota is used up",
                    "free some space or raise the quota" + RESTART_HINT),
            new KnownError(
                    "Read-only file system",
                    "the file system is read-only, which can indicate a failing disk",
                    "see `dmesg`, make it writable" + RESTART_HINT),
            new KnownError(
                    "Too many open files",
                    "no more files can be opened",
                    "allow more (`ulimit -n`, or LimitNOFILE= of the unit)" + RESTART_HINT),
            new KnownError(
                    "Input/output error",
                    "the disk is failing",
                    "see `dmesg`; if starting this node again does not help, move it to another disk:"
                            + " remove the member and add it again"));

    private DiskErrors() {}

    /** An operating system error text, our explanation of it, and the fix. */
    private record KnownError(String reason, String meaning, String advice) {
        boolean matches(Throwable failure) {
            if (failure instanceof AccessDeniedException) { // its message is only the path
                return reason.equals(DENIED);
            }
            return failure instanceof IOException
                    && String.valueOf(failure.getMessage()).endsWith(reason);
        }
    }

    /**
     * Describes the failure in one sentence; empty if it has another cause, such as a bug.
     *
     * @param folder the node's data directory, for failures that name no file
     */
    public static Optional<String> describe(Throwable failure, Path folder) {
        if (failure instanceof DataLossException) {
            return Optional.ofNullable(failure.getMessage());
        }
        return KNOWN.stream()
                .filter(known -> causes(failure).anyMatch(known::matches))
                .findFirst()
                .map(known -> "%s: %s: %s; %s"
                        .formatted(
                                known.meaning,
                                file(failure).orElse("a file in " + folder),
                                known.reason,
                                known.advice));
    }

    /** Adds the file name, which the operating system omits, to the failure. */
    public static IOException withFile(Path file, IOException failure) {
        if (failure.getClass() != IOException.class) {
            return failure; // A subclass carries more information, so keep it.
        }
        var named = new FileSystemException(file.toString(), null, failure.getMessage());
        named.initCause(failure);
        return named;
    }

    private static Optional<String> file(Throwable failure) {
        return causes(failure)
                .filter(FileSystemException.class::isInstance)
                .map(it -> ((FileSystemException) it).getFile())
                .filter(file -> file != null)
                .findFirst();
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, it -> it != null, Throwable::getCause).limit(MAX_CAUSE_DEPTH);
    }
}
