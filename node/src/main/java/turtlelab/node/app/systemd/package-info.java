/** Readiness and shutdown notifications to the service manager that started this process. */
@NullMarked
package turtlelab.node.app.systemd;

import org.jspecify.annotations.NullMarked;
