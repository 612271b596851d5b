package turtlelab.labctl.timeline.recorder;

import java.time.Duration;
import java.util.Optional;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.labctl.fault.event.NodeListener;
import turtlelab.labctl.fault.event.ProcessEvent;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;

/** A listener that adds one node's outages and terms as leader to the timeline. */
final class NodeRecorder implements NodeListener.WithStatus {
    private static final Duration INTERVAL = Duration.ofMillis(400);

    private final LiveLab lab;
    private final String name;
    private final FaultRecorder recorder;
    private final ChangeSignal suspicion = new ChangeSignal();
    private final ChangeWaiter waiter;
    private boolean runs = true;

    NodeRecorder(LiveLab lab, String name, FaultRecorder recorder) {
        this.lab = lab;
        this.name = name;
        this.recorder = recorder;
        this.waiter = new ChangeWaiter(suspicion, lab.time());
    }

    /** Finding a process in a container or on a machine is expensive, so there the status tells when to look. */
    @Override
    public void awaitProcessPoll() throws InterruptedException {
        waiter.await(INTERVAL, lab.driver().hasInstalledDaemon() ? ChangeWaiter.RESYNC_INTERVAL : INTERVAL);
    }

    @Override
    public void awaitStatusPoll() throws InterruptedException {
        lab.time().pause(INTERVAL);
    }

    @Override
    public void onProcess(Optional<NodeProcess> process) {
        runs = process.filter(it -> !it.paused()).isPresent();
    }

    @Override
    public void onStatus(Optional<NodeStatus> status) {
        status.ifPresent(it -> recorder.recordStatus(name, it));
        if (status.isPresent() != runs) {
            suspicion.signal();
        }
    }

    @Override
    public void onChange(ProcessEvent event) {
        switch (event.kind()) {
            case EXITED -> recorder.recordDown(FaultKind.KILL, name, event);
            case PAUSED -> recorder.recordDown(FaultKind.PAUSE, name, event);
            case STARTED, RESUMED -> recorder.recordUp(name);
            case FOUND_STOPPED -> {}
        }
    }
}
