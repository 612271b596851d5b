package turtlelab.labctl.cli.room;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import turtlelab.classroom.agenda.AgendaPlan;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.trainer.RoomFolder;
import turtlelab.classroom.room.trainer.TrainerCommand;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** The base class of the room commands: finds their folder, and maps rejections to errors. */
abstract class BaseRoomCommand implements Callable<Integer> {
    @Mixin
    final LabOptions options = new LabOptions();

    abstract void run() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            run();
            return ExitCodes.OK;
        } catch (WebException webException) {
            throw new LabException(kind(webException.status()), webException.reason(), webException);
        }
    }

    private static LabException.Kind kind(int status) {
        return switch (status) {
            case 400, 404, 413 -> LabException.Kind.CONFIGURATION;
            case SeatMessage.RATE_LIMITED -> LabException.Kind.RACE;
            case 507 -> LabException.Kind.FULL;
            default -> LabException.Kind.REFUSED;
        };
    }

    final RoomAgent agent() {
        return new RoomAgent(options.folder());
    }

    final Clock time() {
        return options.session().context().time();
    }

    final RoomFolder room() {
        return agent().room();
    }

    /** Sends the trainer's command to the room that is open here. */
    final TrainerCommand.Done send(TrainerCommand command) {
        return room().send(command, TrainerCommand.Done.class).orElseThrow(this::closed);
    }

    final AgendaPlan loadAgenda(String name) {
        return AgendaPlan.load(
                name, options.session().folder(), options.session().context().programLocator());
    }

    final LabException closed() {
        return LabException.unavailable("no room is open in %s: run `labctl room serve`, or go to its folder"
                .formatted(options.folder().path().getParent()));
    }

    /** Validates a single seat number; 0 would select all seats. */
    static int oneSeat(String flag, int number) {
        OptionValues.atLeast(1, flag, number);
        return number;
    }

    static String invitation(String address, String code) {
        return "Participants type: labctl room join %s --code %s".formatted(address, code);
    }

    static String seats(int count) {
        return count + (count == 1 ? " seat" : " seats");
    }

    final void print(String line) {
        options.session().streams().out().println(line);
    }

    final void printErr(String line) {
        options.session().streams().err().println(line);
    }
}
