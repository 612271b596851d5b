/**
 * Clients that inspect and change a running cluster over HTTP.
 */
@NullMarked
package turtlelab.join.cluster;

import org.jspecify.annotations.NullMarked;
