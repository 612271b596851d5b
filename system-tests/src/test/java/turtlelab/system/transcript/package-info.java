/** Tests that replay walkthroughs of cluster setup and the manual in an isolated network namespace. */
@NullMarked
package turtlelab.system.transcript;

import org.jspecify.annotations.NullMarked;
