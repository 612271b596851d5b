package turtlelab.labctl.cli.room;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.teacher.Order;
import turtlelab.classroom.room.teacher.RoomFolder;
import turtlelab.classroom.web.Refusal;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;

/**
 * The base class of the room commands: finds their folder, and maps rejections to errors.
 */
abstract class RoomVerb implements Callable<Integer> {
    @Mixin final LabOptions options = new LabOptions();

    abstract void run() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            run();
            return ExitCodes.OK;
        } catch (Refusal refusal) {
            throw new LabFailure(kind(refusal.status()), refusal.sentence(), refusal);
        }
    }

    private static LabFailure.Kind kind(int status) {
        return switch (status) {
            case 400, 404, 413 -> LabFailure.Kind.CONFIGURATION;
            case Message.TOO_OFTEN -> LabFailure.Kind.RACE;
            case 507 -> LabFailure.Kind.FULL;
            default -> LabFailure.Kind.REFUSED;
        };
    }

    final Messenger messenger() {
        return new Messenger(options.folder());
    }

    final Clock time() {
        return options.session().surroundings().time();
    }

    final RoomFolder room() {
        return messenger().room();
    }

    /**
 * Sends the teacher's command to the room that is open here.
 */
    final Order.Done give(Order order) {
        return room().give(order, Order.Done.class).orElseThrow(this::closed);
    }

    final LabFailure closed() {
        return new LabFailure(
                LabFailure.Kind.UNAVAILABLE,
                "no room is open in %s: run `labctl room serve`, or go to its folder"
                        .formatted(options.folder().path().getParent()));
    }

    /**
 * Validates a single seat number; 0 would select all seats.
 */
    static int oneSeat(String flag, int number) {
        Given.atLeast(1, flag, number);
        return number;
    }

    static String invitation(String address, String code) {
        return "Learners type: labctl room join %s --code %s".formatted(address, code);
    }

    static String seats(int count) {
        return count + (count == 1 ? " seat" : " seats");
    }

    final void print(String line) {
        options.session().streams().out().println(line);
    }

    final void tell(String line) {
        options.session().streams().err().println(line);
    }
}
