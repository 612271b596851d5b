package turtlelab.classroom.command;

/** A property of a command in the last column of {@code allow-list.txt}. */
public enum CommandTrait {
    SEATS_ONLY,
    LESSONS_ONLY,
    /** It keeps the machine busy for a while, so a hosted seat waits for its turn. */
    STARTS_NODES,
    /** It connects to the lab's endpoints, unless it names others. */
    CLIENT,
    /** It connects to nothing, although its program is a client. */
    OFFLINE,
    /** It runs until it is ended, unless it has {@code --once}. */
    ENDLESS,
    /** A seat may run it although its disk space is used up. */
    NEEDS_NO_SPACE,
    DESTROYS_MACHINES
}
