/**
 * Differential tests: Debian's etcdctl and ours must print the same on real etcd and on turtled.
 */
@NullMarked
package turtlelab.system.etcdctl;

import org.jspecify.annotations.NullMarked;
