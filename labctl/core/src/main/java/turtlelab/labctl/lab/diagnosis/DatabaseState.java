package turtlelab.labctl.lab.diagnosis;

/** The result of reading a copy of a node's database. */
sealed interface DatabaseState {
    record Readable(long revision) implements DatabaseState {}

    record Unreadable(String reason) implements DatabaseState {}

    record Absent() implements DatabaseState {}

    /** It was not needed, or this host cannot tell. That is no evidence of damage. */
    record Unchecked() implements DatabaseState {}

    /** The revision of a readable database, and otherwise 0. */
    default long revision() {
        return 0;
    }
}
