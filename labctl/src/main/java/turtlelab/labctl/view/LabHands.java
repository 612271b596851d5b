package turtlelab.labctl.view;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.hand.Deed;
import turtlelab.classroom.hand.Hands;
import turtlelab.classroom.journal.Journal;
import turtlelab.drivers.exec.LabFailure;

/**
 * An executor that performs each page action by running the labctl command shown for it.
 */
public final class LabHands implements Hands {
    private static final int REFUSED = 2;
    private static final int UNMET = 7;
    private static final int AT_ONCE = 8;
    private static final Duration TURN = Duration.ofSeconds(20);

    /**
 * These skip the lock: a client may wait for a clock step, and a command for a held message.
 */
    private static final Set<String> UNQUEUED = Set.of("ctl", "time");

    private final Journal journal;
    private final Function<String, String> endpoints;
    private final Verbs verbs;
    private final Semaphore hands = new Semaphore(AT_ONCE);
    private final ReentrantLock turn = new ReentrantLock(true);

    /** Runs labctl. */
    public interface Verbs {
        Ran run(List<String> words);
    }

    /**
 * A command's exit code and all of its output.
 */
    public record Ran(int exitCode, String said) {}

    /**
 * Creates an executor for the lab that this journal describes.
 * @param endpoints maps a node's name to its client URL
 */
    public LabHands(Journal journal, Function<String, String> endpoints, Verbs verbs) {
        this.journal = journal;
        this.endpoints = endpoints;
        this.verbs = verbs;
    }

    /**
 * Whether an action is in progress.
 */
    public boolean areBusy() {
        return hands.availablePermits() < AT_ONCE;
    }

    @Override
    public Forecast whatIf(Deed deed) {
        var picture = journal.picture();
        try {
            var command = Wording.typed(new Wording(picture, endpoints).of(deed));
            var prospect = new Foresight(picture).of(deed);
            return new Forecast(command, prospect.safe(), prospect.sentence(), prospect.without());
        } catch (LabFailure e) {
            return new Forecast("", false, String.valueOf(e.getMessage()), List.of());
        }
    }

    @Override
    public Outcome perform(Deed deed, Optional<String> despite) throws InterruptedException {
        if (!hands.tryAcquire()) {
            return new Outcome("", Ending.FAILED, "too many commands are running: wait for them to finish");
        }
        try {
            var words = new Wording(journal.picture(), endpoints).of(deed);
            return UNQUEUED.contains(words.getFirst()) ? run(words) : inTurn(words, despite);
        } catch (LabFailure e) {
            return new Outcome("", Ending.FAILED, String.valueOf(e.getMessage()));
        } finally {
            hands.release();
        }
    }

    private Outcome inTurn(List<String> words, Optional<String> despite)
            throws InterruptedException {
        if (!turn.tryLock(TURN.toSeconds(), TimeUnit.SECONDS)) {
            var why = "another command is still running: try again when it has finished";
            return new Outcome(Wording.typed(words), Ending.FAILED, why);
        }
        try {
            var outcome = run(words);
            // The user confirmed one specific warning; a different one needs a new confirmation.
            return outcome.ending() == Ending.REFUSED && despite.equals(Optional.of(outcome.said()))
                    ? run(Stream.concat(words.stream(), Stream.of("--force")).toList())
                    : outcome;
        } finally {
            turn.unlock();
        }
    }

    private Outcome run(List<String> words) {
        var ran = verbs.run(words);
        return new Outcome(Wording.typed(words), ending(words, ran), told(words, ran));
    }

    /**
 * The command's output, unless it is empty or repeats what the lesson on the page shows.
 */
    private static String told(List<String> words, Ran ran) {
        var said = ran.said().strip();
        if (ran.exitCode() == 0 && said.isEmpty() && words.contains("get")) {
            return "There is no such key.";
        }
        return switch (ran.exitCode() == UNMET ? String.join(" ", words) : "") {
            case "lesson check" -> "This step is not done yet.";
            case "lesson next" -> "This step is not done yet. To skip it, press Next again.";
            default -> said;
        };
    }

    /**
 * Only a fault can be forced; any other refusal counts as a failure.
 */
    private static Ending ending(List<String> words, Ran ran) {
        if (ran.exitCode() == 0) {
            return Ending.DONE;
        }
        boolean canBeForced = words.getFirst().equals("fault") && ran.said().contains("--force");
        return ran.exitCode() == REFUSED && canBeForced ? Ending.REFUSED : Ending.FAILED;
    }
}
