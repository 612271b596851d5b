/** Terminal output: tables, progress lines, colours. */
@NullMarked
package turtlelab.labctl.render;

import org.jspecify.annotations.NullMarked;
