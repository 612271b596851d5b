/** Mutation tests: bugs inserted into the node's source, each of which a named test must detect. */
@NullMarked
package turtlelab.node.mutation;

import org.jspecify.annotations.NullMarked;
