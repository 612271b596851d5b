package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.GuestState;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/** The steps before a start on machines that may have been suspended, or restored from a snapshot. */
record MachineResync(LiveLab lab, ProgressReporter progress, Duration timeout) {

    /**
     * Stops the daemons of all these nodes if one of their machines was restored. A restored daemon has TCP
     * connections that its peers do not recognize, and a leader that was not restored remembers entries that the
     * restored member no longer has.
     *
     * @return whether it has stopped them
     */
    boolean stopIfRestored(List<NodeSpec> nodes) throws InterruptedException {
        var restored = nodes.stream().filter(lab.driver()::isRestored).toList();
        if (restored.isEmpty()) {
            return false;
        }
        var running = nodes.stream().filter(it -> lab.process(it).isPresent()).toList();
        if (!running.isEmpty()) {
            var names = restored.stream().map(NodeSpec::name).collect(Collectors.joining(", "));
            progress.note("restored from a snapshot: %s. The running daemons are restarted".formatted(names));
            new StopAction(lab, progress, timeout).runOrKill(running);
        }
        restored.forEach(lab.driver()::forgetRestore);
        return true;
    }

    /** Sets each clock that may be behind. With such a clock, a new certificate is not yet valid. */
    void setClocks(List<NodeSpec> nodes) throws InterruptedException {
        InParallel.forEach(
                nodes,
                node -> lab.driver()
                        .inspectGuest(node)
                        .filter(GuestState::mayClockBeBehind)
                        .ifPresent(it -> advanceClock(node, it.clockLag())));
    }

    /** The step is relative, so the time that this command takes does not matter. */
    private void advanceClock(NodeSpec node, Duration lag) {
        var step = String.format(Locale.ROOT, "+%.3f seconds", lag.toMillis() / 1000.0);
        lab.driver().shell(node).expect(ShellCommand.of("date", "--set", step));
        progress.note("%s: its clock was %d s behind, and has been set".formatted(node.name(), lag.toSeconds()));
    }
}
