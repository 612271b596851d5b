package turtlelab.classroom.command;

/** Who runs a command, which decides the columns of the allow list that apply. */
public enum CommandProfile {
    /** A participant types it into the command box, perhaps on a machine that others share. */
    SEAT,
    /** A lesson or an incident runs it. Counts and durations are up to the author. */
    LESSON
}
