/** The v2 member and health commands. */
@NullMarked
package turtlelab.etcdctl.v2.member;

import org.jspecify.annotations.NullMarked;
