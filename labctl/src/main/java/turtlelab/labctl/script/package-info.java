/**
 * Fault schedules: parsing, generating and running scripts, including the built-in ones.
 */
@NullMarked
package turtlelab.labctl.script;

import org.jspecify.annotations.NullMarked;
