/** A JUnit 5 extension that provides an etcd cluster: {@link turtlelab.junit.TurtleCluster}. */
@NullMarked
package turtlelab.junit;

import org.jspecify.annotations.NullMarked;
