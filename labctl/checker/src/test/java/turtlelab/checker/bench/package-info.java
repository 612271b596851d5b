/** Benchmarks of checking and recording; {@code .ci/overhead} runs them. */
@NullMarked
package turtlelab.checker.bench;

import org.jspecify.annotations.NullMarked;
