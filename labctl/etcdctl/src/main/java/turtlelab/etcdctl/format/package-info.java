/** Go-compatible formatting of text, tables and sizes. */
@NullMarked
package turtlelab.etcdctl.format;

import org.jspecify.annotations.NullMarked;
