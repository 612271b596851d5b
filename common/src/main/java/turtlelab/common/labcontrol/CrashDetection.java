package turtlelab.common.labcontrol;

/** The way in which the followers of a lab learn that their leader has crashed. */
public enum CrashDetection {
    /** A broken connection shortens the election timeout. This is turtled's default. */
    CONNECTION("connection"),
    /** Only the election timeout reveals a crash, as in etcd and the Raft paper. */
    TIMEOUT("timeout");

    /** The environment variable that selects it for a node with a control socket. */
    public static final String VARIABLE = "TURTLED_LAB_CRASH_DETECTION";

    private final String id;

    CrashDetection(String id) {
        this.id = id;
    }

    /** Returns the value of this name, or else the default. */
    public static CrashDetection parse(String id) {
        return id.equals(TIMEOUT.id) ? TIMEOUT : CONNECTION;
    }

    @Override
    public String toString() {
        return id;
    }
}
