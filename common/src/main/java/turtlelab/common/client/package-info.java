/** Clients that inspect and change a running cluster over HTTP. */
@NullMarked
package turtlelab.common.client;

import org.jspecify.annotations.NullMarked;
