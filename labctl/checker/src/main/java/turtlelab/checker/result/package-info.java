/** The results of a check: each guarantee, its outcome and its counterexamples. */
@NullMarked
package turtlelab.checker.result;

import org.jspecify.annotations.NullMarked;
