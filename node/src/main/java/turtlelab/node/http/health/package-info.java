/** The health check used by load balancers and labs. */
@NullMarked
package turtlelab.node.http.health;

import org.jspecify.annotations.NullMarked;
