/** The text file of {@code labctl doctor --report}. */
@NullMarked
package turtlelab.labctl.doctor.report;

import org.jspecify.annotations.NullMarked;
