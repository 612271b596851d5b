/**
 * Joining a running cluster in one step: member add, node start, then promotion to voter.
 */
@NullMarked
package turtlelab.node.discovery.elastic;

import org.jspecify.annotations.NullMarked;
