package turtlelab.classroom.room.trainer;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import turtlelab.classroom.event.WireNames;
import turtlelab.classroom.room.message.EmptyIfAbsent;
import turtlelab.classroom.room.message.LinkQrCode;
import turtlelab.classroom.room.roster.AgendaRow;
import turtlelab.classroom.room.roster.PredictionTally;
import turtlelab.classroom.room.roster.RoomOffer;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterCsv;
import turtlelab.classroom.room.roster.RosterRow;

/** A command from the trainer's page or terminal to the room. */
public sealed interface TrainerCommand {
    /** All command types; the URL path of each is its name. */
    List<Class<? extends TrainerCommand>> KINDS = List.of(
            Show.class,
            Export.class,
            Say.class,
            Offer.class,
            Next.class,
            Reset.class,
            Retry.class,
            Lower.class,
            Dismiss.class);

    /** Executes the command and returns the response. */
    Object execute(RoomRoster roster, String address);

    /** The last part of its path. */
    static String name(Class<? extends TrainerCommand> kind) {
        return WireNames.of(kind);
    }

    /** The room at one moment, and how to join it. */
    record Shown(
            String address,
            String code,
            List<RosterRow> seats,
            @EmptyIfAbsent List<PredictionTally> predictions,
            @EmptyIfAbsent List<RoomOffer> offers,
            @EmptyIfAbsent List<AgendaRow> agenda,
            @EmptyIfAbsent String link,
            @EmptyIfAbsent List<String> qr) {}

    /** The roster as CSV. */
    record Exported(String csv) {}

    /** The number of seats that a command affected. */
    record Done(int seats) {}

    /** Requests the roster. */
    @JsonTypeName("show")
    record Show() implements TrainerCommand {
        @Override
        public Shown execute(RoomRoster roster, String address) {
            var link = roster.link();
            return new Shown(
                    address,
                    roster.code(),
                    roster.rows(),
                    roster.predictions(),
                    roster.offers(),
                    roster.agenda(),
                    link,
                    link.isEmpty() ? List.of() : LinkQrCode.of(link).rows());
        }
    }

    /** Requests the roster as CSV, with a line for each seat, or for each seat and step. */
    @JsonTypeName("export")
    record Export(@EmptyIfAbsent boolean steps) implements TrainerCommand {
        @Override
        public Exported execute(RoomRoster roster, String address) {
            return new Exported(steps ? roster.exportSteps() : RosterCsv.of(roster.rows()));
        }
    }

    /** A message to one seat, or to {@link RoomRoster#EVERYBODY}. */
    @JsonTypeName("say")
    record Say(int seat, String text) implements TrainerCommand {
        @Override
        public Done execute(RoomRoster roster, String address) {
            return new Done(roster.say(seat, text));
        }
    }

    /** Offers a lesson or an incident to all seats. */
    @JsonTypeName("offer")
    record Offer(String kind, String name, @EmptyIfAbsent String engine) implements TrainerCommand {
        @Override
        public Done execute(RoomRoster roster, String address) {
            return new Done(roster.offer(new RoomOffer(kind, name), engine));
        }
    }

    /** Offers an item of the agenda; 0 is the next one. */
    @JsonTypeName("next")
    record Next(int item) implements TrainerCommand {
        @Override
        public Done execute(RoomRoster roster, String address) {
            return new Done(roster.advance(item));
        }
    }

    /** Asks one seat to restart its lesson. */
    @JsonTypeName("reset")
    record Reset(int seat) implements TrainerCommand {
        @Override
        public Done execute(RoomRoster roster, String address) {
            roster.reset(seat);
            return new Done(1);
        }
    }

    /** Asks one seat to begin its step again. */
    @JsonTypeName("retry")
    record Retry(int seat) implements TrainerCommand {
        @Override
        public Done execute(RoomRoster roster, String address) {
            roster.retry(seat);
            return new Done(1);
        }
    }

    /** Takes a hand down. */
    @JsonTypeName("lower")
    record Lower(int seat) implements TrainerCommand {
        @Override
        public Done execute(RoomRoster roster, String address) {
            roster.lowerHand(seat);
            return new Done(1);
        }
    }

    /** Ends one seat, or those of {@link RoomRoster#EVERYBODY}. */
    @JsonTypeName("dismiss")
    record Dismiss(int seat, String reason) implements TrainerCommand {
        @Override
        public Done execute(RoomRoster roster, String address) {
            return new Done(roster.dismiss(seat, reason));
        }
    }
}
