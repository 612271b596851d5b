package turtlelab.node.replica.upkeep;

import turtlelab.node.base.Durations;

/**
 * Duration histograms of state snapshots. Thread-safe.
 * @param given from capture until the last reader is done
 * @param taken from a leader's offer until its snapshot is installed
 * @param syncs fsyncs of received snapshots
 */
public record ImageFigures(Durations given, Durations taken, Durations syncs) {
    private static final double GIVEN_SECONDS = 0.01;
    private static final double TAKEN_SECONDS = 0.1;

    /**
 * Creates empty histograms.
 */
    public ImageFigures() {
        this(
                Durations.from(GIVEN_SECONDS, 17),
                Durations.from(TAKEN_SECONDS, 10),
                Durations.ofDisk());
    }
}
