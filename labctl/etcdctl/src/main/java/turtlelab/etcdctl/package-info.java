/** An etcdctl-compatible client, v2 and v3, for any etcd-compatible cluster. */
@NullMarked
package turtlelab.etcdctl;

import org.jspecify.annotations.NullMarked;
