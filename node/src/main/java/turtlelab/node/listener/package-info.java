/** Connection multiplexing: several protocols on one socket, detected by their first bytes. */
@NullMarked
package turtlelab.node.listener;

import org.jspecify.annotations.NullMarked;
