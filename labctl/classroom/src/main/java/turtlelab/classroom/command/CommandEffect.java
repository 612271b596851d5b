package turtlelab.classroom.command;

/** What a command does to a lab. Its row in {@code allow-list.txt} states it, and nothing else guesses it. */
public enum CommandEffect {
    /** It leaves the lab alone, as {@code version} does. So does a line that its program cannot parse. */
    NONE,
    /** It concerns the lesson, the incident, the room or labctl's own help, and not the cluster. */
    META,
    /** It looks at the lab, and causes no Raft message. */
    OBSERVES,
    /** It reads keys, for which the leader may have to confirm with a majority that it still leads. */
    READS_KEYS,
    /** It reads something else, such as alarms or accounts, for which the leader has to ask a majority. */
    QUERIES,
    WRITES_KEYS,
    /** It asks the cluster for any other change, such as a lease, a user or a compaction. */
    ADMINISTERS,
    /** It changes the members, or which of them leads. */
    CHANGES_MEMBERS,
    /** It starts or ends nodes. */
    CHANGES_PROCESSES,
    /** It injects or heals a fault. */
    CHANGES_FAULTS,
    /** It changes the lab's settings, certificates, data directories or further services. */
    CHANGES_SETUP,
    /** It changes the speed of the lab's clock, or moves a held message or a timer. */
    MOVES_TIME,
    /** It sends many requests of its own, to measure or to check the cluster. */
    RUNS_WORKLOAD;

    /** Whether the user has chosen a change to the cluster or its nodes. An incident counts these as steps. */
    public boolean isChange() {
        return switch (this) {
            case WRITES_KEYS, ADMINISTERS, CHANGES_MEMBERS, CHANGES_PROCESSES, CHANGES_FAULTS, CHANGES_SETUP -> true;
            case NONE, META, OBSERVES, READS_KEYS, QUERIES, MOVES_TIME, RUNS_WORKLOAD -> false;
        };
    }

    /** Whether the lab may be different afterwards, also if that is not the command's purpose. */
    public boolean altersLab() {
        return isChange() || this == MOVES_TIME || this == RUNS_WORKLOAD;
    }
}
