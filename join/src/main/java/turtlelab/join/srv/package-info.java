/**
 * Discovery of initial members and client endpoints through DNS SRV records.
 */
@NullMarked
package turtlelab.join.srv;

import org.jspecify.annotations.NullMarked;
