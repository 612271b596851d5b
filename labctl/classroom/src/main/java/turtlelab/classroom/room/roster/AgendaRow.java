package turtlelab.classroom.room.roster;

import turtlelab.classroom.action.SeatOverview;
import turtlelab.classroom.room.message.EmptyIfAbsent;

/**
 * One item of the room's agenda.
 *
 * @param time its planned start, such as {@code 9:30}
 * @param current whether it is the one that was offered last
 * @param title of a lesson or a talk; else empty
 */
public record AgendaRow(
        String time,
        RoomOffer offer,
        boolean current,
        @EmptyIfAbsent String title) {

    AgendaRow withCurrent(boolean isCurrent) {
        return new AgendaRow(time, offer, isCurrent, title);
    }

    SeatOverview.Item toItem() {
        var kind = offer.kind();
        var command =
                kind.equals(RoomOffer.BREAK) || kind.equals(RoomOffer.TALK) ? "" : kind + " start " + offer.arguments();
        return new SeatOverview.Item(time, kind, kind.equals("incident") ? "" : offer.name(), command, current, title);
    }
}
