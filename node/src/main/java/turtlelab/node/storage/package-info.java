/** Durable ordered tables in one MVStore file, and their snapshots. */
@NullMarked
package turtlelab.node.storage;

import org.jspecify.annotations.NullMarked;
