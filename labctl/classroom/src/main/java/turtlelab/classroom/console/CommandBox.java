package turtlelab.classroom.console;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import turtlelab.classroom.action.CommandConsole;
import turtlelab.classroom.action.RunButtonQueue;
import turtlelab.classroom.command.CommandCompleter;
import turtlelab.classroom.command.CommandEffect;
import turtlelab.classroom.command.CommandProfile;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.journal.ConsoleLog;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.common.base.DebugLog;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.render.ExitCodes;

/** The command box of one lab. Commands outlive the page that typed them, within limits. */
public final class CommandBox implements CommandConsole, AutoCloseable {
    private static final int MAX_RUNNING = 4;

    private static final Duration MAX_DURATION = Duration.ofHours(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final LabWorkspace workspace;
    private final TypedCommandRunner runner;
    private final ConsoleLog log;
    private final Deque<Thread> running = new ArrayDeque<>();
    private final Map<Long, RunningCommand> byCommand = new ConcurrentHashMap<>();
    private final Map<String, String> exported = new ConcurrentSkipListMap<>();
    private final RunButtonQueue runButtons = new RunButtonQueue();

    private Optional<Attempt> attempt = Optional.empty();

    private record Attempt(String lesson, long began) {}

    /**
     * A command that has not ended.
     *
     * @param began wall-clock milliseconds
     * @param isMeta whether it concerns the lesson itself, and so may be the one that sets up a new attempt
     */
    private record RunningCommand(Thread thread, long began, boolean isMeta) {}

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
    public void run(String text) {
        try {
            start(TypedCommandParser.parse(text));
        } catch (RefusedLineException e) {
            refuse(text.strip().lines().findFirst().orElse(""), String.valueOf(e.getMessage()));
        }
    }

    /** Runs each line once the one before it has succeeded. */
    public void runInOrder(List<String> lines) {
        run(String.join("\n", lines));
    }

    private void refuse(String typed, String why) {
        long command = log.begin(typed);
        log.add(command, "failure", "Refused: " + why);
        log.end(command);
    }

    private synchronized void start(List<TypedCommand> commands) {
        if (commands.isEmpty()) {
            return;
        }
        if (running.size() >= MAX_RUNNING) {
            refuse(commands.getFirst().text(), "%d commands are running. Cancel one of them.".formatted(MAX_RUNNING));
            return;
        }
        var thread = Thread.ofPlatform().daemon().name("command-box").unstarted(() -> work(commands));
        running.add(thread);
        log.setRunning(running.size());
        thread.start();
    }

    private void work(List<TypedCommand> commands) {
        var self = Thread.currentThread();
        var deadline = new CompletableFuture<Boolean>()
                .completeOnTimeout(true, MAX_DURATION.toMillis(), TimeUnit.MILLISECONDS);
        var _ = deadline.thenRun(self::interrupt);
        try {
            for (var command : commands) {
                if (command.ending() == TypedCommand.Ending.BACKGROUND && commands.size() > 1) {
                    start(List.of(command));
                    continue;
                }
                int exit = execute(command);
                if (exit == ExitCodes.INTERRUPTED
                        || (exit != ExitCodes.OK && command.ending() != TypedCommand.Ending.ALWAYS)) {
                    if (!command.equals(commands.getLast())) {
                        log.add("failure", "The commands after it were not run.");
                    }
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

    private int execute(TypedCommand typed) {
        long command = log.begin(typed.text());
        var parsed = parseLabctl(typed);
        byCommand.put(
                command,
                new RunningCommand(Thread.currentThread(), FaultStore.now(), parsed.effect() == CommandEffect.META));
        int exit;
        try {
            exit = TypedCommandRunner.guard(
                    it -> log.add(command, "failure", it), () -> runInTurn(typed, parsed, command));
        } catch (InterruptedException _) {
            exit = ExitCodes.INTERRUPTED;
        } catch (RuntimeException e) {
            DebugLog.recordFailure("a command of the command box failed", e);
            log.add(command, "failure", "labctl has failed. The log of the server has the cause.");
            exit = ExitCodes.UNAVAILABLE;
        }
        if (exit != ExitCodes.OK) {
            log.add(command, "failure", exit == ExitCodes.INTERRUPTED ? "Cancelled" : "Exit code " + exit);
        }
        byCommand.remove(command);
        log.end(command);
        return Thread.interrupted() ? ExitCodes.INTERRUPTED : exit;
    }

    /** The labctl command that a line begins with; one without an effect for any other program. */
    private static ParsedCommand parseLabctl(TypedCommand typed) {
        var words =
                typed.stages().isEmpty() ? List.<String>of() : typed.stages().getFirst();
        return ParsedCommand.ofRecorded(words.indexOf("labctl") == 0 ? words.subList(1, words.size()) : List.of());
    }

    private int runInTurn(TypedCommand typed, ParsedCommand parsed, long command) throws InterruptedException {
        if (!parsed.name().equals("labctl lesson run")) {
            return runPipeline(typed, command);
        }
        boolean isTimePaused = new FaultDaemonProcess(workspace.folder()).pace() == ClockSpeed.HAND;
        return runButtons.run(isTimePaused, () -> runPipeline(typed, command));
    }

    private int runPipeline(TypedCommand typed, long command) throws InterruptedException {
        var pipeline = new PipelineRunner(runner, exported, typed);
        var block = new OutputBlock(log, command, pipeline.scope());
        var time = workspace.session().context().time();
        long began = time.nanos();
        int exit = TypedCommandRunner.guard(block::addFailure, () -> pipeline.run(block));
        if (typed.isTimed()) {
            log.add(command, "output", "real " + time.since(began).toMillis() + " ms");
        }
        return exit;
    }

    @Override
    public void cancel(long command) {
        Optional.ofNullable(byCommand.get(command)).ifPresent(it -> it.thread().interrupt());
    }

    /** A new attempt ends the commands that were started for the earlier lab. Another lesson also empties the box. */
    @Override
    public synchronized void followLesson(String name, long began) {
        var earlier = attempt;
        attempt = Optional.of(new Attempt(name, began));
        if (earlier.isEmpty() || earlier.equals(attempt)) {
            return;
        }
        var outdated = byCommand.values().stream()
                .filter(it -> !it.isMeta() && it.began() < began)
                .map(RunningCommand::thread)
                .toList();
        boolean isOtherLesson = !earlier.get().lesson().equals(name);
        Thread.ofPlatform().daemon().name("command-box-reset").start(() -> {
            interruptAndJoin(outdated);
            if (isOtherLesson) {
                log.clear();
            }
        });
    }

    @Override
    public Optional<Path> findReport(String name) {
        if (!name.matches("\\w[\\w.-]*\\.html")) {
            return Optional.empty();
        }
        return Optional.of(Path.of(runner.tools().scope().scratch(), name)).filter(Files::isRegularFile);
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
        interruptAndJoin(all);
    }

    private static void interruptAndJoin(List<Thread> threads) {
        threads.forEach(Thread::interrupt);
        try {
            for (var thread : threads) {
                var _ = thread.join(STOP_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
