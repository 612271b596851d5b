package turtlelab.node.consensus.runtime;

import java.time.Duration;
import java.util.random.RandomGenerator;
import turtlelab.node.base.TimeSource;

/**
 * The engine's sources of time and randomness.
 *
 * @param tick a tenth of the heartbeat interval
 * @param random seeded differently at each start of a node
 */
public record EngineRuntime(TimeSource time, Duration tick, RandomGenerator random) {}
