package turtlelab.etcdctl.v3.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.flag.Pflags;
import turtlelab.etcdctl.v3.CtlErrors;
import turtlelab.etcdctl.v3.InputLines;
import turtlelab.etcdctl.v3.V3Subcommand;

/**
 * {@code watch -i}: reads lines that start watches or request progress, while running watches print
 * events. Each watch has a thread; one more reads the input.
 */
final class InteractiveWatch {

    private static final int BAD_INPUT = 3;
    private static final int QUEUE_CAPACITY = 16;

    private final Opener opener;
    private final StdStreams streams;
    private final Map<String, String> environment;
    private final BlockingQueue<Input> inputs = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final List<Thread> threads = new ArrayList<>();
    private final List<ResumingWatch> watches = new ArrayList<>();

    /** Creates a watch from a line. */
    interface Opener {
        ResumingWatch open(WatchLine line) throws WatchLine.InvalidWatchException;
    }

    /** An input of the main loop. */
    private sealed interface Input {
        record Line(String text) implements Input {}

        record EndOfInput() implements Input {}

        record Failed(CtlException failure) implements Input {}
    }

    InteractiveWatch(Opener opener, StdStreams streams, Map<String, String> environment) {
        this.opener = opener;
        this.streams = streams;
        this.environment = environment;
    }

    /** Goes on until the input ends, which is an error, or a watch's command fails. */
    void run() throws InterruptedException {
        threads.add(Thread.ofVirtual().name("watch-input").start(this::readLines));
        try {
            while (true) {
                switch (inputs.take()) {
                    case Input.Line(var text) -> handle(text);
                    case Input.Failed(var failure) -> throw failure;
                    case Input.EndOfInput() ->
                        throw new CtlException(BAD_INPUT, "Error: Error reading watch request line: EOF");
                }
            }
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }

    private void readLines() {
        var line = InputLines.read(streams.in());
        while (enqueue(line.<Input>map(Input.Line::new).orElseGet(Input.EndOfInput::new)) && line.isPresent()) {
            line = InputLines.read(streams.in());
        }
    }

    private boolean enqueue(Input what) {
        try {
            inputs.put(what);
            return true;
        } catch (InterruptedException _) { // the command has ended
            return false;
        }
    }

    private void handle(String line) throws InterruptedException {
        var args = InputLines.split(line);
        switch (args.isEmpty() ? "" : args.getFirst()) {
            case "" -> refuse(": " + line + " (watch and progress supported)");
            case "watch" -> begin(line, args.subList(1, args.size()));
            case "progress" -> {
                for (var watch : watches) watch.requestProgress();
            }
            default -> refuse(" " + line + " (only support watch)");
        }
    }

    private void refuse(String rest) {
        streams.err().println("Invalid command" + rest);
    }

    private void begin(String line, List<String> args) throws InterruptedException {
        if (args.isEmpty() && WatchLine.keysOf(environment).isEmpty()) {
            refuse(" " + line + " (command type or key is not provided)");
            return;
        }
        int separator = args.indexOf("--");
        int end = separator < 0 ? args.size() : separator;
        var flags = flags(args.subList(0, end));
        try {
            start(opener.open(WatchLine.of(flags, args.subList(end, args.size()), environment)));
        } catch (WatchLine.InvalidWatchException e) {
            refuse(" " + line + " (" + e.getMessage() + ")");
        }
    }

    private static ParsedFlags flags(List<String> args) {
        try {
            return new Pflags(V3Subcommand.WATCH.flags()).parse(args);
        } catch (GoFlagException e) {
            throw CtlErrors.badArguments(String.valueOf(e.getMessage()));
        }
    }

    /** Starts a watch and waits until it has begun: the next line may be about it. */
    private void start(ResumingWatch watch) throws InterruptedException {
        watches.add(watch);
        threads.add(Thread.ofVirtual().name("watch").start(() -> follow(watch)));
        watch.awaitOpen();
    }

    private void follow(ResumingWatch watch) {
        failure(watch).ifPresent(failure -> enqueue(new Input.Failed(failure)));
    }

    private static Optional<CtlException> failure(ResumingWatch watch) {
        try {
            watch.run();
            return Optional.empty();
        } catch (CtlException e) {
            return Optional.of(e);
        } catch (GrpcCallException e) {
            return Optional.of(new CtlException(CtlErrors.FAILED, "Error: " + CtlErrors.text(e)));
        } catch (InterruptedException _) { // the command has ended
            return Optional.empty();
        }
    }
}
