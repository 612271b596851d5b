package turtlelab.labctl.lab.status;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.common.base.ExitMarker;

/** The error in a node's log that ended its last run. */
public record ExitError(Kind kind, String message) {

    /** What an error proves. The first match counts: a file that the system cannot read need not be damaged. */
    public enum Kind {
        DISK_FULL("no space left on device|disk quota exceeded"),
        DISK_ERROR("input/output error|read-only file system|permission denied|too many open files"),
        OUT_OF_MEMORY("OutOfMemoryError|out of memory|cannot allocate memory"),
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
            return this == DISK_FULL || this == DISK_ERROR || this == OUT_OF_MEMORY;
        }

        public static Kind of(String message) {
            return Stream.of(values())
                    .filter(it -> it.pattern.matcher(message).find())
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** A clause about the node. */
    public String describe() {
        return (kind == Kind.NOT_STARTED ? "it cannot start" : Symptom.EXITED.text()) + ": " + message;
    }
}
