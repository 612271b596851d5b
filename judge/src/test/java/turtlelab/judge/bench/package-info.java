/**
 * Benchmarks of checking and recording; {@code .ci/costs} runs them.
 */
@NullMarked
package turtlelab.judge.bench;

import org.jspecify.annotations.NullMarked;
