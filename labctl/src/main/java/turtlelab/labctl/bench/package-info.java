/** Benchmarks that compare engines in temporary labs. */
@NullMarked
package turtlelab.labctl.bench;

import org.jspecify.annotations.NullMarked;
