/**
 * Clients that run workloads on a cluster and record every response.
 */
@NullMarked
package turtlelab.judge.load;

import org.jspecify.annotations.NullMarked;
