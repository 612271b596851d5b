/** Debian's etcdctl and ours, at the real etcd and at turtled: all four pairs say the same. */
@NullMarked
package turtlelab.features.etcdctl;

import org.jspecify.annotations.NullMarked;
