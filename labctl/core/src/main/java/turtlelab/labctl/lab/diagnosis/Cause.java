package turtlelab.labctl.lab.diagnosis;

/** The reasons for which a lab can need attention. The troubleshooting page gives the evidence for each. */
public enum Cause {
    STOPPED("stopped"),
    PAUSED("paused"),
    UNPROVISIONED("unprovisioned"),
    MACHINE_LOST("machine-lost"),
    MACHINE_RESTORED("machine-restored"),
    RELAY_DOWN("relay-down"),
    ADDRESS_TAKEN("address-taken"),
    FAULT("fault"),
    SLOWED_TIME("slowed-time"),
    CERTIFICATE("certificate"),
    SETTING("setting"),
    PORT_CLOSED("port-closed"),
    DISK_FULL("disk-full"),
    DISK_ERROR("disk-error"),
    OUT_OF_MEMORY("out-of-memory"),
    FILE_LIMIT("file-limit"),
    DATA_LOCKED("data-locked"),
    VERSION("version"),
    RESTORE_INTERRUPTED("restore-interrupted"),
    DATA_MISSING("data-missing"),
    DATA_DAMAGED("data-damaged"),
    DATA_DIVERGED("data-diverged"),
    FOREIGN_DATA("foreign-data"),
    REMOVED("removed"),
    LEARNER("learner"),
    MEMBER_UNSTARTED("member-unstarted"),
    MEMBER_DOWN("member-down"),
    PEER_URL("peer-url"),
    MEMBER_NAME("member-name"),
    QUOTA("quota"),
    STALE_ALARM("stale-alarm"),
    CORRUPT_ALARM("corrupt-alarm"),
    NO_QUORUM("no-quorum"),
    SLOW_DISK("slow-disk"),
    UNKNOWN("unknown");

    private final String id;

    Cause(String id) {
        this.id = id;
    }

    /** The name in JSON. */
    public String id() {
        return id;
    }

    /** Whether the node can never take part again with the data that it has. Only then is a replacement advised. */
    boolean provesDataUnusable() {
        return switch (this) {
            case DATA_MISSING, DATA_DAMAGED, DATA_DIVERGED, FOREIGN_DATA, REMOVED -> true;
            default -> false;
        };
    }
}
