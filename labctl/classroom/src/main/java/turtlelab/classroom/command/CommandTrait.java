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
    DESTROYS_MACHINES,
    /** It creates the lab if there is none. */
    CREATES_LAB,
    /** It changes the lab through other commands, which are recorded on their own. */
    DRIVES_LAB,
    /** A lesson's checks can ask for it, although its effect is {@link CommandEffect#META}. */
    GRADED,
    /** It reads its standard input unless it has a key and a value. */
    READS_INPUT,
    /** It may prompt for a new password, which is never recorded. */
    ASKS_PASSWORD,
    /** It hands its streams to another program, so a lesson cannot copy its output. */
    TAKES_TERMINAL,
    /** The page's graphs show what it does. */
    SHOWS_IN_GRAPHS
}
