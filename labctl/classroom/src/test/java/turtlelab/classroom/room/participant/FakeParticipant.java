package turtlelab.classroom.room.participant;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.classroom.room.message.SeatMessage;

/** A fake participant in the lesson {@code quorum} that records calls. */
final class FakeParticipant implements RoomParticipant {
    final List<String> told = new CopyOnWriteArrayList<>();
    String offer = "";
    int resets;
    int retries;

    @Override
    public SeatMessage.At progress() {
        return new SeatMessage.At("quorum", 1, false, 0, 0, 0, "1");
    }

    @Override
    public void show(String line) {
        told.add(line);
    }

    @Override
    public boolean reset(boolean onlyStep) {
        if (onlyStep) {
            retries++;
        } else {
            resets++;
        }
        return true;
    }

    @Override
    public void replaceOffer(String line) {
        offer = line;
    }
}
