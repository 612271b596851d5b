/** A v3 gRPC client with failover between endpoints. */
@NullMarked
package turtlelab.etcdctl.client;

import org.jspecify.annotations.NullMarked;
