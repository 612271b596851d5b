/** Node settings of a lab: etcd's flags, and the parsing of their values. */
@NullMarked
package turtlelab.labctl.setting;

import org.jspecify.annotations.NullMarked;
