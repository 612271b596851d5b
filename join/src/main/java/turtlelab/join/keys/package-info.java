/**
 * etcd 3.6's discovery protocol, which uses the v3 keys of a running cluster.
 */
@NullMarked
package turtlelab.join.keys;

import org.jspecify.annotations.NullMarked;
