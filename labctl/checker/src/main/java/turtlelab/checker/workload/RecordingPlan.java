package turtlelab.checker.workload;

import java.time.Duration;
import java.util.Set;

/**
 * The settings of a recording.
 *
 * @param clients the number of continuously active clients per member
 * @param rate the limit on total operations per second
 * @param recovery how soon after healing the cluster must accept writes again
 */
public record RecordingPlan(
        String title, Set<Workload> workloads, int clients, double rate, Duration recovery) {}
