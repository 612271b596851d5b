package turtlelab.drivers.api;

import java.time.Duration;

/**
 * What a virtual machine has told about its clock and its programs.
 *
 * @param clockLag how far its clock is behind the host's. It is too high by the time that the response took
 * @param queryTime the duration of the query, which is the most by which that figure can be too high
 * @param build the version and commit of the installed programs; empty if they are too old to record it
 * @param runsReplacedProgram whether the daemon was started before its program was replaced
 */
public record GuestState(Duration clockLag, Duration queryTime, String build, boolean runsReplacedProgram) {
    /** etcd warns of a difference of one second between members. A machine that has just booted can have as much. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    /** Whether the clock is certain to be behind. A suspension or a restore never puts it ahead. */
    public boolean isClockBehind() {
        return clockLag.minus(queryTime).compareTo(TOLERANCE) > 0;
    }

    /** Whether it can be behind. A start sets such a clock, so that no faster query finds it behind afterwards. */
    public boolean mayClockBeBehind() {
        return clockLag.compareTo(TOLERANCE) > 0;
    }
}
