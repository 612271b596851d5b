/** Checks that a build runs the tests that it was asked for, and sums up their results. Maven runs these classes. */
package turtlelab.summary;
