/**
 * Benchmark workloads, with their throughput and latency measurement.
 */
@NullMarked
package turtlelab.labctl.bench.work;

import org.jspecify.annotations.NullMarked;
