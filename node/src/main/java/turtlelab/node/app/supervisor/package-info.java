/** What this process tells the system: when it serves and leaves, and which thread can wait. */
@NullMarked
package turtlelab.node.app.supervisor;

import org.jspecify.annotations.NullMarked;
