/**
 * An etcdctl-compatible client, v2 and v3, for any etcd-compatible cluster.
 */
@NullMarked
package turtlelab.ctl;

import org.jspecify.annotations.NullMarked;
