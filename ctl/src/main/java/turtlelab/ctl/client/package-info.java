/**
 * A v3 gRPC client with failover between endpoints.
 */
@NullMarked
package turtlelab.ctl.client;

import org.jspecify.annotations.NullMarked;
