package turtlelab.classroom.seat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.participant.RoomParticipant;

/**
 * How a machine hosts seats.
 *
 * @param folder holds a folder for each seat
 * @param pack the agenda's own lessons, of which each seat gets a copy
 * @param participants makes the view of a seat's progress that the room gets
 */
public record HostSettings(
        Path folder,
        RoomAddress room,
        String code,
        int maxSeats,
        Duration idleAfter,
        Optional<Path> pack,
        Function<LabWorkspace, RoomParticipant> participants) {}
