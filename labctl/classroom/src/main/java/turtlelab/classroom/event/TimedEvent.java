package turtlelab.classroom.event;

/**
 * An event with its timestamp.
 *
 * @param at wall-clock milliseconds on the observing machine
 */
public record TimedEvent(long at, LabEvent event) {}
