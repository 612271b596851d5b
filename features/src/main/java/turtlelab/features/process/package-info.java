/** Programs that scenarios run: shell commands, etcdctl and the checker. */
@NullMarked
package turtlelab.features.process;

import org.jspecify.annotations.NullMarked;
