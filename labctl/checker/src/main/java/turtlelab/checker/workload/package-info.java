/** Clients that run workloads on a cluster and record every response. */
@NullMarked
package turtlelab.checker.workload;

import org.jspecify.annotations.NullMarked;
