package turtlelab.classroom.seat;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.incident.run.IncidentEnvironment;
import turtlelab.classroom.incident.run.IncidentSession;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.classroom.lesson.run.LessonEnvironment;
import turtlelab.classroom.lesson.run.StepChecker;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.DebugLog;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.SharedFile;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/** The lab of a hosted seat, which can be released to free its memory. */
record SeatLab(LabWorkspace workspace) {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private Path resumeFile() {
        return workspace.folder().path().resolveSibling("resume");
    }

    boolean hasOpenIncident() {
        return new IncidentStore(workspace.folder()).isOpenInThisLab();
    }

    /**
     * Ends its nodes, and notes the lines that the command box will show and run to bring it back. Stopped nodes would
     * lose a lesson's Raft state, so its step is set up again instead.
     *
     * @param isFinal whether no process may remain, even at the price of a lab's own keys
     */
    void release(boolean isFinal) throws InterruptedException {
        var lab = workspace.find();
        if (lab.isEmpty()) {
            return;
        }
        var progress = new ProgressStore(workspace.folder()).progress();
        if (!StepChecker.ownsLab(workspace.folder()) || hasOpenIncident()) {
            progress = Optional.empty();
        }
        if (progress.isEmpty() && !isFinal) {
            var running = lab.get().spec().nodes().stream()
                    .filter(it -> lab.get().process(it).isPresent())
                    .map(NodeSpec::name)
                    .toList();
            if (!running.isEmpty()) {
                note("labctl start " + String.join(" ", running));
                LabProvider.of(lab.get()).stop(lab.get().spec().nodes());
            }
            return;
        }
        takeDown(lab.get()); // first, since it frees the disk for the note
        note(String.join("\n", progress.map(SeatPolicy::planResume).orElse(List.of())));
    }

    private void note(String commands) {
        AtomicFile.write(resumeFile(), commands);
    }

    /** The commands that undo the last release, once. */
    List<String> takeResumeCommands() {
        var commands = SharedFile.read(resumeFile()).orElse("").lines().toList();
        FileTree.remove(resumeFile());
        return commands;
    }

    /** Ends all its processes, and deletes its data. */
    void destroy() throws InterruptedException {
        var lab = workspace.find();
        if (lab.isPresent()) {
            takeDown(lab.get());
        }
        new LessonController(new LessonEnvironment(workspace)).stop();
    }

    private void giveUpIncident() throws InterruptedException {
        var incident = IncidentSession.of(IncidentEnvironment.of(workspace));
        if (hasOpenIncident() && incident.isPresent()) {
            var _ = incident.get().giveUp();
        }
    }

    private void takeDown(LiveLab lab) throws InterruptedException {
        try {
            giveUpIncident();
        } catch (LabException | UncheckedIOException e) {
            // A full disk may cost the incident's report, but must not keep the lab running.
            DebugLog.recordFailure("the incident in " + workspace.session().folder() + " was not closed", e);
        }
        new LabProvider(lab, ProgressReporter.silent(), STOP_TIMEOUT).destroy();
        new LessonController(new LessonEnvironment(workspace)).stopServices();
        var incidents = new IncidentStore(workspace.folder());
        if (!incidents.isOpen()) {
            incidents.discard();
        }
        workspace.session().registry().update(workspace.folder());
    }
}
