package turtlelab.labctl.cli.host;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.ShutdownHook;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.lesson.CapturingInvoker;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.SharedFile;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.teach.lesson.IncidentStore;
import turtlelab.labctl.teach.lesson.LessonChecker;
import turtlelab.labctl.teach.lesson.LessonHost;
import turtlelab.labctl.teach.lesson.ProgressStore;

/** The lab of a hosted seat, which can be released to free its memory. */
record SeatLab(LabOptions options) {
    private Path resumeFile() {
        return options.folder().path().resolveSibling("resume");
    }

    /** An incident cannot be set up again as it was. */
    boolean hasOpenIncident() {
        return new IncidentStore(options.folder()).isOpenInThisLab();
    }

    /**
     * Ends its nodes, and notes the commands that bring it back. Stopped nodes would lose a
     * lesson's Raft state, so its step is set up again instead.
     *
     * @param isFinal whether no process may remain, even at the price of a lab's own keys
     */
    void release(boolean isFinal) {
        var lab = options.find();
        if (lab.isEmpty()) {
            return;
        }
        var progress = new ProgressStore(options.folder()).progress();
        if (!LessonChecker.ownsLab(options.folder()) || hasOpenIncident()) {
            progress = Optional.empty();
        }
        if (progress.isEmpty() && !isFinal) {
            var running = lab.get().spec().nodes().stream()
                    .filter(it -> lab.get().process(it).isPresent())
                    .map(NodeSpec::name)
                    .toList();
            if (!running.isEmpty()) {
                note("labctl start " + String.join(" ", running));
                require("stop");
            }
            return;
        }
        if (hasOpenIncident()) {
            call("incident", "finish", "--give-up");
        }
        require("down"); // first, since it frees the disk for the note
        note(progress.filter(it -> !it.isFinished())
                .map(it -> it.met() ? "labctl lesson retry\nlabctl lesson solve" : "labctl lesson retry")
                .orElse(""));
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

    /** Ends all its processes; returns whether that worked. */
    boolean destroy() {
        if (hasOpenIncident()) {
            call("incident", "finish", "--give-up");
        }
        call("lesson", "stop");
        call("down");
        return options.folder().isGone();
    }

    private LessonHost.CommandResult call(String... args) {
        return ShutdownHook.callEmbedded(
                () -> new CapturingInvoker(options.invoker(), options.session()).run(List.of(args), ""));
    }

    /** A failure leaves the lab as it is, and the next sweep tries again. */
    private void require(String command) {
        var result = call(command);
        if (result.exit() != ExitCodes.OK) {
            throw LabException.unavailable("`labctl %s` failed in %s: %s"
                    .formatted(
                            command, options.session().folder(), result.output().strip()));
        }
    }
}
