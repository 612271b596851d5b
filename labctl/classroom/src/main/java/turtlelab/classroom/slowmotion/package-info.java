/** Inspection of Raft state and relay traffic in a running lab, and control of its clock speed. */
@NullMarked
package turtlelab.classroom.slowmotion;

import org.jspecify.annotations.NullMarked;
