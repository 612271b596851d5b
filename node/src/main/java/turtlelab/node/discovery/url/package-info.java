/**
 * Discovery of the initial members through a discovery service.
 */
@NullMarked
package turtlelab.node.discovery.url;

import org.jspecify.annotations.NullMarked;
