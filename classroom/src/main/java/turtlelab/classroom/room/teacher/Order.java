package turtlelab.classroom.room.teacher;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import turtlelab.classroom.event.WireNames;
import turtlelab.classroom.room.roll.Csv;
import turtlelab.classroom.room.roll.Roll;
import turtlelab.classroom.room.roll.Row;

/**
 * A command from the teacher's page or terminal to the room.
 */
public sealed interface Order {
    /**
 * All command types; the URL path of each is its name.
 */
    List<Class<? extends Order>> KINDS =
            List.of(Show.class, Export.class, Say.class, Reset.class, Lower.class, Dismiss.class);

    /**
 * Executes the command and returns the response.
 */
    Object carryOut(Roll roll, String address);

    /** The last part of its path. */
    static String name(Class<? extends Order> kind) {
        return WireNames.of(kind);
    }

    /** The room at one moment, and how to join it. */
    record Shown(String address, String code, List<Row> seats) {}

    /**
 * The roster as CSV.
 */
    record Exported(String csv) {}

    /**
 * The number of seats that a command affected.
 */
    record Done(int seats) {}

    /**
 * Requests the roster.
 */
    @JsonTypeName("show")
    record Show() implements Order {
        @Override
        public Shown carryOut(Roll roll, String address) {
            return new Shown(address, roll.code(), roll.rows());
        }
    }

    /**
 * Requests the roster as CSV.
 */
    @JsonTypeName("export")
    record Export() implements Order {
        @Override
        public Exported carryOut(Roll roll, String address) {
            return new Exported(Csv.of(roll.rows()));
        }
    }

    /** A message to one seat, or to {@link Roll#EVERYBODY}. */
    @JsonTypeName("say")
    record Say(int seat, String text) implements Order {
        @Override
        public Done carryOut(Roll roll, String address) {
            return new Done(roll.say(seat, text));
        }
    }

    /**
 * Asks one seat to restart its lesson.
 */
    @JsonTypeName("reset")
    record Reset(int seat) implements Order {
        @Override
        public Done carryOut(Roll roll, String address) {
            roll.reset(seat);
            return new Done(1);
        }
    }

    /** Takes a hand down. */
    @JsonTypeName("lower")
    record Lower(int seat) implements Order {
        @Override
        public Done carryOut(Roll roll, String address) {
            roll.lowerHand(seat);
            return new Done(1);
        }
    }

    /** Ends one seat, or those of {@link Roll#EVERYBODY}. */
    @JsonTypeName("dismiss")
    record Dismiss(int seat, String reason) implements Order {
        @Override
        public Done carryOut(Roll roll, String address) {
            return new Done(roll.dismiss(seat, reason));
        }
    }
}
