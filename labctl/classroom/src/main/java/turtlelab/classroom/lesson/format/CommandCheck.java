package turtlelab.classroom.lesson.format;

import java.util.List;

/** A check of the commands in a lesson's files. labctl supplies it, since only labctl knows the programs. */
public interface CommandCheck {
    /** For a lesson that was checked when it started. Its commands are checked again before they run. */
    CommandCheck NONE = _ -> false;

    /**
     * Checks a command whose placeholders are not expanded.
     *
     * @return whether it runs until it is ended
     * @throws RefusedLineException if it is not allowed
     */
    boolean check(List<String> args);
}
