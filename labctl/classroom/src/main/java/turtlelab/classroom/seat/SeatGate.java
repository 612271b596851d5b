package turtlelab.classroom.seat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import turtlelab.classroom.action.SeatOverview;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.console.CommandGate;
import turtlelab.classroom.journal.ConsoleLog;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.labctl.render.ExitCodes;

/** The limits of a hosted seat that lie beyond its command line: disk space, and its turn. */
record SeatGate(
        Path folder, StartQueue queue, ConsoleLog log, Consumer<SeatMessage.Help> hand, Supplier<SeatOverview> overview)
        implements CommandGate {

    private static final long MIN_FREE_BYTES = 256L << 20;

    @Override
    public int pass(ParsedCommand parsed, boolean startsNodes, IntSupplier command) throws InterruptedException {
        if (parsed.name().equals("labctl room help") && !parsed.flags().containsKey("help")) {
            boolean raises = !parsed.flags().containsKey("lower");
            hand.accept(new SeatMessage.Help(raises, String.join(" ", parsed.operands())));
            log.add("output", raises ? "Your hand is up." : "Your hand is down.");
            return ExitCodes.OK;
        }
        if (!parsed.has(CommandTrait.NEEDS_NO_SPACE)) {
            requireSpace();
        }
        return startsNodes ? queue.run(folder, this::showPlace, command) : command.getAsInt();
    }

    private void showPlace(int place) {
        log.setStatus(place == 0 ? "" : "Waiting to start: you are number %d in the queue.".formatted(place));
    }

    @Override
    public Optional<List<String>> findNextOnAgenda(String lesson) {
        return overview.get().findAfter(lesson).map(it -> List.of(it.command().split(" ", -1)));
    }

    @Override
    public void requireSpace() {
        if (folder.toFile().getUsableSpace() < MIN_FREE_BYTES) {
            throw new RefusedLineException(
                    "the server's disk is full: tell the trainer. `labctl down` frees your share");
        }
        if (measure(folder.toFile()) > SeatPolicy.MAX_BYTES) {
            throw new RefusedLineException(
                    "your seat uses more than 2 GB: `labctl lesson stop` and `labctl down` free it");
        }
    }

    /** Unlike a walk, it does not fail when a node deletes a file meanwhile. */
    static long measure(File file) {
        var children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(SeatGate::measure).sum();
    }
}
