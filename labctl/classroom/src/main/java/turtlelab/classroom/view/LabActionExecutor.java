package turtlelab.classroom.view;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.action.ActionExecutor;
import turtlelab.classroom.action.LabAction;
import turtlelab.classroom.action.RunButtonQueue;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.drivers.exec.LabException;

/** An executor that performs each page action by running the labctl command shown for it. */
public final class LabActionExecutor implements ActionExecutor {
    private static final int EXIT_REFUSED = 2;
    private static final int EXIT_UNMET = 7;
    private static final int MAX_CONCURRENT = 8;
    private static final int MAX_OUTPUT = 20_000;
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(20);

    /**
     * The commands that skip the lock. A client may wait for a step of the clock, which must not wait for that client,
     * and a call for the trainer's help must not wait at all.
     */
    private static final Set<String> UNQUEUED = Set.of("ctl", "time", "room");

    private final EventJournal journal;
    private final Function<String, String> endpoints;
    private final CommandRunner runner;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT);
    private final ReentrantLock lock = new ReentrantLock(true);
    private final RunButtonQueue runButtons = new RunButtonQueue();

    /** Runs labctl. */
    public interface CommandRunner {
        RunResult run(List<String> args);
    }

    /** A command's exit code and all of its output. */
    public record RunResult(int exitCode, String output) {}

    /**
     * Creates an executor for the lab that this journal describes.
     *
     * @param endpoints maps a node's name to its client URL
     */
    public LabActionExecutor(EventJournal journal, Function<String, String> endpoints, CommandRunner runner) {
        this.journal = journal;
        this.endpoints = endpoints;
        this.runner = runner;
    }

    /** Whether an action is in progress. */
    public boolean isBusy() {
        return permits.availablePermits() < MAX_CONCURRENT;
    }

    @Override
    public Forecast preview(LabAction action) {
        var view = journal.view();
        try {
            var command = ActionCommands.commandLine(new ActionCommands(view, endpoints).of(action));
            var prediction = new ActionPreview(view).of(action);
            return new Forecast(command, prediction.safe(), prediction.sentence(), prediction.without());
        } catch (LabException e) {
            return new Forecast("", false, String.valueOf(e.getMessage()), List.of());
        }
    }

    @Override
    public Outcome perform(LabAction action, Optional<String> confirmed) throws InterruptedException {
        if (!permits.tryAcquire()) {
            return new Outcome("", Status.FAILED, "too many commands are running: wait for them to finish");
        }
        try {
            var args = new ActionCommands(journal.view(), endpoints).of(action);
            if (action.verb() == LabAction.Type.LESSON_RUN) {
                return runButtons.run(journal.view().rate() == 0, () -> run(args));
            }
            return UNQUEUED.contains(args.getFirst()) ? run(args) : runLocked(args, confirmed);
        } catch (LabException e) {
            return new Outcome("", Status.FAILED, String.valueOf(e.getMessage()));
        } finally {
            permits.release();
        }
    }

    private Outcome runLocked(List<String> args, Optional<String> confirmed) throws InterruptedException {
        if (!lock.tryLock(LOCK_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            var why = "another command is still running: try again when it has finished";
            return new Outcome(ActionCommands.commandLine(args), Status.FAILED, why);
        }
        try {
            var outcome = run(args);
            // The user confirmed one specific warning; a different one needs a new confirmation.
            return outcome.ending() == Status.REFUSED && confirmed.equals(Optional.of(outcome.said()))
                    ? run(Stream.concat(args.stream(), overrideFlag(args).stream())
                            .toList())
                    : outcome;
        } finally {
            lock.unlock();
        }
    }

    private Outcome run(List<String> args) {
        var result = runner.run(args);
        return new Outcome(ActionCommands.commandLine(args), status(args, result), message(args, result));
    }

    /** The command's output, unless it is empty or repeats what the lesson on the page shows. */
    private static String message(List<String> args, RunResult result) {
        var output = result.output().strip();
        if (subcommand(args).equals("lesson run")) {
            output = output.replaceFirst("^\\$ .*\\R?", ""); // the echo of the command
        }
        if (result.exitCode() == 0 && output.isEmpty() && args.contains("get")) {
            return "There is no such key.";
        }
        return switch (result.exitCode() == EXIT_UNMET ? subcommand(args) : "") {
            case "lesson check", "lesson answer" -> "This step is not done yet.";
            case "lesson next" -> "This step is not done yet. To skip it, press Next again.";
            case "incident finish" -> args.contains("--give-up") ? "You have given up." : output;
            default -> output.length() > MAX_OUTPUT ? output.substring(0, MAX_OUTPUT) + "…" : output;
        };
    }

    private static String subcommand(List<String> args) {
        return String.join(" ", args.stream().limit(2).toList());
    }

    /** The flag that overrides this command's guard, once the user has confirmed its refusal. */
    private static Optional<String> overrideFlag(List<String> args) {
        return switch (subcommand(args)) {
            case "fault add", "fault heal" -> Optional.of("--force");
            case "lesson start", "lesson next", "lesson reset", "lesson retry", "incident start" ->
                Optional.of("--replace");
            default -> Optional.empty();
        };
    }

    /** A refusal that cannot be overridden counts as a failure. */
    private static Status status(List<String> args, RunResult result) {
        if (result.exitCode() == 0) {
            return Status.DONE;
        }
        boolean canBeForced =
                overrideFlag(args).filter(result.output()::contains).isPresent();
        return result.exitCode() == EXIT_REFUSED && canBeForced ? Status.REFUSED : Status.FAILED;
    }
}
