package turtlelab.classroom.action;

import java.util.List;

/** The command box of a page: it runs typed lines, and keeps what they print. */
public interface CommandConsole {
    /** Starts a line. A refusal is a part of its output. */
    void run(String line);

    /** Interrupts the newest command that still runs. */
    void cancel();

    /** The words that could complete the last one of this line. */
    List<String> complete(String line);

    /** Waits some seconds for lines after this number; 0 asks for all that are kept. */
    Update poll(long after) throws InterruptedException;

    /** One line of the transcript: {@code command}, {@code output} or {@code failure}. */
    record Line(String kind, String text) {}

    /**
     * The news of a console.
     *
     * @param last the number to poll after
     * @param running the number of commands that still run
     * @param status such as the place in a queue; may be empty
     */
    record Update(long last, List<Line> lines, int running, String status) {}
}
