package turtlelab.classroom.host;

import turtlelab.classroom.page.ViewBackend;

/** The seats of a hosted class. Calls throw {@link turtlelab.classroom.web.WebException}. */
public interface SeatDirectory {
    /** Creates a seat, and returns its token. */
    String join(String name);

    /** The view of the seat that has this token; that wakes a released seat. */
    ViewBackend open(String token);
}
