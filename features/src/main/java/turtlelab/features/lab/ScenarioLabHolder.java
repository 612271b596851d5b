package turtlelab.features.lab;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.review.Assessment;
import turtlelab.labctl.timeline.OutageJudge;
import turtlelab.labctl.timeline.OutageVerdict;
import turtlelab.labctl.timeline.Timeline;

/**
 * A holder of the running scenario's lab. Creating a lab takes seconds, so it is healed, emptied
 * and reused if the next scenario needs the same one. Used by one thread at a time.
 */
public final class ScenarioLabHolder {

    private Optional<ScenarioLab> current = Optional.empty();
    private boolean isInUse;
    private Timeline timeline = new Timeline(Clock.SYSTEM);
    private ScenarioWarnings warnings = new ScenarioWarnings();
    private Optional<List<OutageVerdict>> verdicts = Optional.empty();
    private Optional<Assessment> assessment = Optional.empty();
    private Consumer<Duration> onForeignFault = _ -> {};

    /** The holder of this thread's scenario. */
    public static ScenarioLabHolder current() {
        return ScenarioLabPool.current();
    }

    void beginScenario() {
        timeline = new Timeline(Clock.SYSTEM);
        warnings = new ScenarioWarnings();
        verdicts = Optional.empty();
        assessment = Optional.empty();
    }

    public void setAssessment(Assessment latest) {
        assessment = Optional.of(latest);
    }

    /** What the scenario's latest step about an obligation has found. */
    public Optional<Assessment> assessment() {
        return assessment;
    }

    /** Fixes the verdicts on the outages, before the cleanup heals them and stops the processes. */
    public void setVerdicts(List<OutageVerdict> judged) {
        verdicts = Optional.of(judged);
    }

    /** The verdicts on the outages. The first call fixes them, unless they are set. */
    public List<OutageVerdict> verdicts() {
        verdicts = verdicts.or(() -> Optional.of(new OutageJudge(timeline, timeline.now()).verdicts()));
        return verdicts.orElseThrow();
    }

    public Timeline timeline() {
        return timeline;
    }

    public ScenarioWarnings warnings() {
        return warnings;
    }

    /** Sets who is told the time of each fault that no step injects. It is called on another thread. */
    public void onForeignFault(Consumer<Duration> listener) {
        onForeignFault = listener;
    }

    /** The scenario's lab. */
    public ScenarioLab lab() {
        return labIfAny()
                .orElseThrow(() ->
                        new IllegalStateException("this scenario has no lab: begin it with `Given a healthy lab`"));
    }

    public Optional<ScenarioLab> labIfAny() {
        return isInUse ? current : Optional.empty();
    }

    /** Provides a healthy lab with this many initial members. */
    public void provide(int turtles) throws InterruptedException {
        if (!tryReuse(new ScenarioLab.Shape(turtles, false))) {
            create(turtles);
        }
        begin();
    }

    /** Provides a healthy lab that grew from one member to this many. */
    public void provideGrown(int turtles) throws InterruptedException {
        if (!tryReuse(new ScenarioLab.Shape(turtles, true))) {
            create(1).growTo(turtles);
        }
        begin();
    }

    private void begin() {
        current.orElseThrow().beginScenario(timeline, onForeignFault);
        isInUse = true;
    }

    private boolean tryReuse(ScenarioLab.Shape wanted) throws InterruptedException {
        var reusable = current.filter(it -> it.site().isDisposable() && it.hasShape(wanted));
        try {
            if (reusable.isPresent()) {
                reusable.get().reset();
            }
            return reusable.filter(ScenarioLab::hasFirstMembers).isPresent();
        } catch (LabException _) { // a lab that cannot be healed is replaced
            return false;
        }
    }

    private ScenarioLab create(int turtles) throws InterruptedException {
        clear();
        var lab = new ScenarioLab(RunSettings.current().sites().apply(turtles));
        current = Optional.of(lab);
        try {
            lab.site().start();
        } catch (RuntimeException e) {
            lab.preventReuse();
            throw e;
        }
        return lab;
    }

    /** Gives the user's lab back as it was. A temporary one is reset only if it is reused. */
    void endScenario() throws InterruptedException {
        current.ifPresent(ScenarioLab::stopObserving);
        var borrowed = labIfAny().filter(it -> !it.site().isDisposable());
        if (borrowed.isPresent()) {
            borrowed.get().reset();
        }
        isInUse = false;
    }

    /** Removes the lab, if there is one. */
    public void clear() throws InterruptedException {
        endScenario();
        if (current.isPresent()) {
            current.get().site().remove();
            current = Optional.empty();
        }
    }
}
