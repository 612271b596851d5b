/** The recorders that fill a timeline from a running lab. */
@NullMarked
package turtlelab.labctl.timeline.recorder;

import org.jspecify.annotations.NullMarked;
