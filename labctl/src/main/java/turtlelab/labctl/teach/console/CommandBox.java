package turtlelab.labctl.teach.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import turtlelab.classroom.action.CommandConsole;
import turtlelab.classroom.journal.ConsoleLog;
import turtlelab.common.base.DebugLog;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.teach.command.CommandCompleter;
import turtlelab.labctl.teach.command.CommandProfile;
import turtlelab.labctl.teach.command.LabWorkspace;
import turtlelab.labctl.teach.lesson.BuiltInLessons;

/** The command box of one lab. Commands outlive the page that typed them, within limits. */
public final class CommandBox implements CommandConsole, AutoCloseable {
    private static final int MAX_RUNNING = 4;
    private static final int MAX_OUTPUT_BYTES = 1 << 20;
    private static final Duration MAX_DURATION = Duration.ofHours(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final LabWorkspace workspace;
    private final TypedCommandRunner runner;
    private final ConsoleLog log;
    private final Deque<Thread> running = new ArrayDeque<>();

    public CommandBox(LabWorkspace workspace, CommandGate gate, ConsoleLog log) {
        this.workspace = workspace;
        this.runner = new TypedCommandRunner(workspace, gate);
        this.log = log;
    }

    /** A transcript for a box. */
    public static ConsoleLog createLog() {
        return new ConsoleLog(InstantSource.system(), Duration.ofSeconds(10));
    }

    @Override
    public void run(String line) {
        if (!line.isBlank()) {
            runInOrder(List.of(line.strip()));
        }
    }

    /** Runs each line once the one before it has succeeded. */
    public synchronized void runInOrder(List<String> lines) {
        if (running.size() >= MAX_RUNNING) {
            log.add("failure", "Refused: %d commands are running. Cancel one of them.".formatted(MAX_RUNNING));
            return;
        }
        var thread = Thread.ofPlatform().daemon().name("command-box").unstarted(() -> work(lines));
        running.add(thread);
        log.setRunning(running.size());
        thread.start();
    }

    private void work(List<String> lines) {
        var self = Thread.currentThread();
        var deadline = new CompletableFuture<Boolean>()
                .completeOnTimeout(true, MAX_DURATION.toMillis(), TimeUnit.MILLISECONDS);
        var _ = deadline.thenRun(self::interrupt);
        try {
            for (var line : lines) {
                if (!execute(line)) {
                    break;
                }
            }
        } finally {
            deadline.cancel(false);
            synchronized (this) {
                running.remove(self);
                log.setRunning(running.size());
            }
        }
    }

    private boolean execute(String line) {
        log.add("command", line);
        int exit;
        try (var out = new PrintStream(new LineSink(Thread.currentThread()), true, UTF_8)) {
            exit = runner.run(line, out);
        } catch (InterruptedException _) {
            exit = ExitCodes.INTERRUPTED;
        } catch (RuntimeException e) {
            DebugLog.recordFailure("a command of the command box failed", e);
            log.add("failure", "labctl has failed. The log of the server has the cause.");
            exit = ExitCodes.UNAVAILABLE;
        }
        if (exit != ExitCodes.OK) {
            log.add("failure", exit == ExitCodes.INTERRUPTED ? "Cancelled: " + line : "Exit code " + exit);
        }
        return exit == ExitCodes.OK;
    }

    @Override
    public synchronized void cancel() {
        if (!running.isEmpty()) {
            running.getLast().interrupt();
        }
    }

    @Override
    public List<String> complete(String line) {
        var values = new ArrayList<String>();
        if (line.contains("lesson start")) {
            values.addAll(BuiltInLessons.of(workspace.session().context().programLocator())
                    .names());
        }
        workspace.find().ifPresent(lab -> {
            for (var node : lab.spec().nodes()) {
                values.add(node.name());
                values.add(lab.endpoint(node));
                values.add(lab.urls(node).peer());
            }
        });
        return new CommandCompleter(CommandProfile.SEAT, values).complete(line);
    }

    @Override
    public Update poll(long after) throws InterruptedException {
        return log.poll(after);
    }

    /** Interrupts all commands, and waits for them. */
    @Override
    public void close() {
        List<Thread> all;
        synchronized (this) {
            all = List.copyOf(running);
        }
        all.forEach(Thread::interrupt);
        try {
            for (var thread : all) {
                var _ = thread.join(STOP_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Passes whole lines to the transcript, and cancels a command that prints too much. */
    private final class LineSink extends OutputStream {
        private final Thread command;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private long written;

        LineSink(Thread command) {
            this.command = command;
        }

        @Override
        public synchronized void write(int next) {
            if (++written > MAX_OUTPUT_BYTES) {
                if (written == MAX_OUTPUT_BYTES + 1) {
                    log.add("failure", "The command has printed 1 MB, and is cancelled.");
                    command.interrupt();
                }
            } else if (next == '\n') {
                emit();
            } else {
                line.write(next);
            }
        }

        private void emit() {
            log.add("output", line.toString(UTF_8));
            line.reset();
        }

        @Override
        public synchronized void close() {
            if (line.size() > 0) {
                emit();
            }
        }
    }
}
