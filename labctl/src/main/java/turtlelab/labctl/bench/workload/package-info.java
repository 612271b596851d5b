/** Benchmark workloads, with their throughput and latency measurement. */
@NullMarked
package turtlelab.labctl.bench.workload;

import org.jspecify.annotations.NullMarked;
