/**
 * Go-compatible formatting of text, tables and sizes.
 */
@NullMarked
package turtlelab.ctl.print;

import org.jspecify.annotations.NullMarked;
