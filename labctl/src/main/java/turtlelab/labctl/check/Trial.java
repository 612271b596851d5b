package turtlelab.labctl.check;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.judge.load.Recording;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.script.Crier;
import turtlelab.labctl.script.Player;
import turtlelab.labctl.script.Script;

/**
 * The main loop of a recording: it runs the fault script, records the faults and reports progress.
 */
public final class Trial {

    private static final Duration GLANCE = Duration.ofMillis(100);
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);

    private final Recording recording;
    private final Clock time;
    private final Consumer<String> told;
    private final long begun;
    private Deadline report;

    public Trial(Recording recording, Clock time, Consumer<String> told) {
        this.recording = recording;
        this.time = time;
        this.told = told;
        begun = time.nanos();
        report = Deadline.in(BETWEEN_REPORTS, time);
    }

    /**
 * Runs a script, and continues after healing for long enough to see whether writes resume.
 */
    public void play(LiveLab lab, Script script, Terms terms) throws InterruptedException {
        var end = Deadline.in(terms.length().orElse(Player.WHOLE), time);
        try (var _ = new Crier(lab, this::note)) {
            if (!script.steps().isEmpty()) {
                try {
                    new Player(lab, this::look).play(script, terms.force(), end);
                } catch (
                        LabFailure
                                e) { // the history so far is still worth checking
                    told.accept("The script was aborted: " + e.getMessage());
                    recording.brokenOff(String.valueOf(e.getMessage()));
                    return;
                }
                goOnFor(terms.recovery().plusSeconds(1));
            }
            if (terms.length().isPresent()) {
                goOnFor(end.left());
            }
        }
    }

    /**
 * The options for running a script.
 * @param length empty to run it to its end
 * @param force whether its faults may cause quorum loss
 */
    public record Terms(Optional<Duration> length, Duration recovery, boolean force) {}

    public void goOnFor(Duration length) throws InterruptedException {
        for (var end = Deadline.in(length, time); !end.isOver(); time.pause(GLANCE)) {
            look();
        }
    }

    private void look() {
        long operations = recording.operations();
        if (report.isOver()) {
            report = Deadline.in(BETWEEN_REPORTS, time);
            told.accept(
                    String.format(
                            Locale.ROOT,
                            "%6.1f s  %d operations so far",
                            time.since(begun).toMillis() / 1e3,
                            operations));
        }
    }

    private void note(Crier.News news) {
        if (news.healed()) {
            recording.healed(news.fault().id());
        } else {
            recording.struck(news.fault().id(), news.fault().words());
        }
        told.accept(news.toString());
    }
}
