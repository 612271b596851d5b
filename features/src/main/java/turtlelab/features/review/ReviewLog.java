package turtlelab.features.review;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.labctl.timeline.EtcdUse;

/** What the steps of a run have learned and judged, for the runner. Thread-safe. */
public final class ReviewLog {
    private final Map<String, Assessment> assessments = new HashMap<>();
    private Optional<Usage> usage = Optional.empty();

    /**
     * How a process has used etcd until it had settled.
     *
     * @param longestPause the longest time in its start-up in which it did nothing new
     */
    public record Usage(List<EtcdUse> uses, Duration longestPause) {}

    /** Notes an assessment of the scenario at this {@code FILE:LINE}. A scenario ends at the first that is not kept. */
    public synchronized void add(String scenario, Assessment assessment) {
        assessments.put(scenario, assessment);
    }

    public synchronized Optional<Assessment> assessmentOf(String scenario) {
        return Optional.ofNullable(assessments.get(scenario));
    }

    public synchronized void setUsage(Usage learned) {
        usage = Optional.of(learned);
    }

    /** The usage of the process that has settled last. */
    public synchronized Optional<Usage> usage() {
        return usage;
    }
}
