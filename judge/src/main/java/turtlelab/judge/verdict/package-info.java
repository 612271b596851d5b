/**
 * The results of a check: each guarantee, its outcome and its counterexamples.
 */
@NullMarked
package turtlelab.judge.verdict;

import org.jspecify.annotations.NullMarked;
