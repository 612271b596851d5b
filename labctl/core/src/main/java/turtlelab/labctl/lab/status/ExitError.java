package turtlelab.labctl.lab.status;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.common.base.ExitMarker;

/** The error in a node's log that ended its last run. */
public record ExitError(Kind kind, String message) {
    private static final Pattern OF_DATABASE =
            Pattern.compile("database (snapshot )?file|snapshot file doesn't exist|recover(ing)? (v3 )?backend");

    /** What an error proves. The first match counts: a file that the system cannot read need not be damaged. */
    public enum Kind {
        DISK_FULL("no space left on device|disk quota exceeded"),
        FILE_LIMIT("too many open files"),
        /** A privileged port is denied too, which is no matter of files. */
        DENIED("(?<!bind: )permission denied|operation not permitted"),
        DISK_ERROR("input/output error|read-only file system"),
        /** A thread cannot be created without memory for its stack, which Java too reports as a lack of memory. */
        OUT_OF_MEMORY("OutOfMemoryError|out of memory|cannot allocate memory|insufficient memory for the Java"
                + "|pthread_create failed"),
        LOCKED("flocked by another process|file already locked|is in use by another process|holds the file lock"),
        ADDRESS_IN_USE("address already in use"),
        VERSION("cannot be downgraded|invalid downgrade"),
        TLS("private key does not match|failed to find any PEM data|x509: "),
        REMOVED("permanently removed from the cluster"),
        /** The leader remembers entries as acknowledged that the log lacks. */
        SHORT_LOG("tocommit\\(|raft log corrupted"),
        DAMAGED_DATA(ExitMarker.DAMAGED_DATA + "|" + ExitMarker.MISSING_IDENTITY
                + "|(^|: |\\()(wal|walpb|snap|proto): |read wal error|failed to (read|repair) WAL"
                + "|cannot use none as id"
                + "|is out of range \\[|missing log entry|found data inconsistency"
                + "|invalid database|checksum error|file size too small|freepages: |invalid freelist"
                + "|Page expected to be"
                + "|database (snapshot )?file|recover(ing)? (v3 )?backend"
                + "|failed to unmarshal|unmarshal should never fail"),
        OTHER(""),
        /** The start has failed without an error in the log. */
        NOT_STARTED("");

        private final Pattern pattern;

        Kind(String pattern) {
            this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
        }

        /** Whether the machine is at fault, and not what the files hold. */
        public boolean isOfHost() {
            return switch (this) {
                case DISK_FULL, FILE_LIMIT, DENIED, DISK_ERROR, OUT_OF_MEMORY -> true;
                default -> false;
            };
        }

        public static Kind of(String message) {
            return Stream.of(values())
                    .filter(it -> it.pattern.matcher(message).find())
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Whether etcd has missed a database that fits its last snapshot, which says nothing against its WAL. */
    public boolean isOfDatabase() {
        return OF_DATABASE.matcher(message).find();
    }

    /** A clause about the node. */
    public String describe() {
        return (kind == Kind.NOT_STARTED ? "it cannot start" : Symptom.EXITED.text()) + ": " + message;
    }
}
