/**
 * A v2 command's invocation and its cluster client.
 */
@NullMarked
package turtlelab.ctl.v2.call;

import org.jspecify.annotations.NullMarked;
