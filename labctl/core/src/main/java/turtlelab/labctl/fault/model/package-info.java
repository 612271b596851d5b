/** The fault model: kinds, syntax and combined effect. It has no side effects. */
@NullMarked
package turtlelab.labctl.fault.model;

import org.jspecify.annotations.NullMarked;
