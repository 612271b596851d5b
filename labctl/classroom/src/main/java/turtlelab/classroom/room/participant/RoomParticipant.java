package turtlelab.classroom.room.participant;

import turtlelab.classroom.room.message.SeatMessage;

/** The only interface through which a room observes or affects a participant. */
public interface RoomParticipant {
    /** Returns the current progress. */
    SeatMessage.At progress();

    /** Shows one line, which is safe to print. */
    void show(String line);

    /** Withdraws the previous offer, and shows this line unless it is empty. */
    void replaceOffer(String line);

    /** Restarts the lesson, or only its current step; returns whether that worked. */
    boolean reset(boolean onlyStep);
}
