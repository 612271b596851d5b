package turtlelab.classroom.room.roster;

/**
 * One item of the room's agenda.
 *
 * @param time its planned start, such as {@code 9:30}
 * @param current whether it is the one that was offered last
 */
public record AgendaRow(String time, RoomOffer offer, boolean current) {}
