/**
 * Discovery of the initial members from DNS SRV records.
 */
@NullMarked
package turtlelab.node.discovery.srv;

import org.jspecify.annotations.NullMarked;
