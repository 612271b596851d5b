/** Checks that diagnose why a lab cannot run on this machine and suggest a fix. */
@NullMarked
package turtlelab.labctl.doctor;

import org.jspecify.annotations.NullMarked;
