/** The reading of the nodes' request counters. */
@NullMarked
package turtlelab.classroom.metrics;

import org.jspecify.annotations.NullMarked;
