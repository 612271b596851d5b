/** Fault schedules: parsing, generating and running scripts, including the built-in ones. */
@NullMarked
package turtlelab.labctl.fault.schedule;

import org.jspecify.annotations.NullMarked;
