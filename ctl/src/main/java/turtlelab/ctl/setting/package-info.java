/**
 * The context of an etcdctl command, for both APIs.
 */
@NullMarked
package turtlelab.ctl.setting;

import org.jspecify.annotations.NullMarked;
