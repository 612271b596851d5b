package turtlelab.classroom.room.roster;

import turtlelab.classroom.action.SeatOverview;

/**
 * One item of the room's agenda.
 *
 * @param time its planned start, such as {@code 9:30}
 * @param current whether it is the one that was offered last
 */
public record AgendaRow(String time, RoomOffer offer, boolean current) {

    SeatOverview.Item toItem() {
        var kind = offer.kind();
        var command = kind.equals(RoomOffer.BREAK) ? "" : kind + " start " + offer.arguments();
        return new SeatOverview.Item(time, kind, kind.equals("incident") ? "" : offer.name(), command, current);
    }
}
