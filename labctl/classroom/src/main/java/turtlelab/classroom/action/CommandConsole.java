package turtlelab.classroom.action;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The command box of a page: it runs typed lines, and keeps what they print. */
public interface CommandConsole {
    /** Starts the commands of one or more lines. A refusal is a part of the output. */
    void run(String text);

    /** Interrupts the newest command that still runs. */
    void cancel();

    /** Interrupts the command with this number, if it still runs. */
    void cancel(long command);

    /**
     * Tells the console which attempt at a lesson is current, so that it can drop what belongs to an earlier one. The
     * call does not block.
     *
     * @param began when the attempt began, in wall-clock milliseconds
     */
    default void followLesson(String name, long began) {}

    /** The HTML report of this name that a command has written. */
    Optional<Path> findReport(String name);

    /** The words that could complete the last one of this line. */
    List<String> complete(String line);

    /** Waits some seconds for lines after this number; 0 asks for all that are kept. */
    Update poll(long after) throws InterruptedException;

    /**
     * One line of the transcript.
     *
     * @param kind {@code command}, {@code output}, {@code failure}, {@code report} with the name of a file, or
     *     {@code clear} where the earlier lines were dropped
     * @param command the number of the command that it belongs to; 0 for none
     */
    record Line(String kind, String text, long command) {}

    /**
     * The news of a console.
     *
     * @param last the number to poll after
     * @param running the number of commands that still run
     * @param status such as the place in a queue; may be empty
     * @param active the numbers of the commands that can be cancelled
     */
    record Update(long last, List<Line> lines, int running, String status, List<Long> active) {}
}
