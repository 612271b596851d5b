/** Go-compatible command-line parsing: v2 and v3 flags, durations, {@code ETCDCTL_*}. */
@NullMarked
package turtlelab.etcdctl.flag;

import org.jspecify.annotations.NullMarked;
