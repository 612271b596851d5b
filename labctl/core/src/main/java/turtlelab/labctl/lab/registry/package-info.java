/** The registry of all labs on this machine, across users and directories. */
@NullMarked
package turtlelab.labctl.lab.registry;

import org.jspecify.annotations.NullMarked;
