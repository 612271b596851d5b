package turtlelab.drivers.api;

/**
 * What a driver has recorded about a node's machine. The machine may have been powered off since.
 *
 * @param sinceMillis when it was last booted, resumed or restored; 0 unless it runs
 */
public record MachineState(Kind kind, long sinceMillis) {

    public static final MachineState UNKNOWN = new MachineState(Kind.UNKNOWN, 0);
    public static final MachineState ABSENT = new MachineState(Kind.ABSENT, 0);
    public static final MachineState OFF = new MachineState(Kind.OFF, 0);

    /** A suspended machine counts as off. */
    public enum Kind {
        UNKNOWN,
        ABSENT,
        OFF,
        RUNNING
    }

    public static MachineState runningSince(long millis) {
        return new MachineState(Kind.RUNNING, millis);
    }

    public boolean exists() {
        return kind == Kind.OFF || kind == Kind.RUNNING;
    }

    /** Whether nothing can run on it. */
    public boolean isDown() {
        return kind == Kind.OFF || kind == Kind.ABSENT;
    }
}
