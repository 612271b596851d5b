package turtlelab.classroom.event;

/**
 * An event and its time.
 *
 * @param at milliseconds of the wall clock of the machine that saw it
 */
public record Seen(long at, Event event) {}
