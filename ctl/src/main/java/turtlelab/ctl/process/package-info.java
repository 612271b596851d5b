/**
 * Signal handling and child processes.
 */
@NullMarked
package turtlelab.ctl.process;

import org.jspecify.annotations.NullMarked;
