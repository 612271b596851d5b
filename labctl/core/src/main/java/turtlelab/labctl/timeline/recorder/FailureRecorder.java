package turtlelab.labctl.timeline.recorder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.text.Printable;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.event.LabPoller;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.timeline.FailureExcerpt;
import turtlelab.labctl.timeline.OutageJudge;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;

/**
 * A recorder of a lab whose named clients are those of a test framework. When a test has failed, it explains that as
 * {@code labctl test} does. Used by one thread.
 */
public final class FailureRecorder implements AutoCloseable {
    private final Timeline timeline = new Timeline(Clock.SYSTEM);
    private final LabPoller faults;
    private final ClientRecorder clients;
    private volatile LiveLab lab;
    private Duration testStart = Duration.ZERO;

    /** Records from now on. */
    public FailureRecorder(LiveLab lab) {
        this.lab = lab;
        faults = new LabPoller(() -> this.lab, new FaultRecorder(lab, timeline, this::clientsUnder, _ -> {}));
        clients = new ClientRecorder(() -> this.lab, timeline, Optional::of);
    }

    private List<String> clientsUnder(Fault fault) {
        return new ClientEndpoints(lab).names().stream().filter(fault::touches).toList();
    }

    /** Takes the lab anew, as after a change of its login. */
    public void setLab(LiveLab other) {
        lab = other;
    }

    public void beginTest(String name) {
        testStart = timeline.now();
        timeline.add(TimelineEvent.Kind.STEP, "", "test: " + name);
    }

    /** Writes {@code timeline.txt}, and {@code explanation.txt} with the excerpt and the verdicts of this test. */
    public void explain(Path folder) throws IOException, InterruptedException {
        new ClientEndpoints(lab).names().forEach(timeline::addProcess);
        faults.pollLab();
        clients.update();
        var now = timeline.now();
        var verdicts = new OutageJudge(timeline, now)
                .verdicts().stream()
                        .filter(it -> it.outage().fault().from().compareTo(testStart) >= 0)
                        .toList();
        var lines = new ArrayList<String>();
        lines.add(new FailureExcerpt(timeline, FailureExcerpt.Subject.NONE, now).textSince(testStart));
        verdicts.forEach(it -> lines.add(Printable.line(it.describe())));
        Files.write(folder.resolve("explanation.txt"), lines);
        Files.writeString(folder.resolve("timeline.txt"), new TimelineText(timeline).all(true, verdicts));
    }

    @Override
    public void close() {
        clients.close();
        faults.close();
    }
}
