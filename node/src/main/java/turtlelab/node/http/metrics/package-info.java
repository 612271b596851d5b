/** The {@code /metrics} endpoint and its metric groups, under etcd's names. */
@NullMarked
package turtlelab.node.http.metrics;

import org.jspecify.annotations.NullMarked;
