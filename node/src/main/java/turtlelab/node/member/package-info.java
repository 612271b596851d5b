/**
 * Adding, promoting, updating and removing members, the checks on each, and publishing member
 * attributes.
 */
@NullMarked
package turtlelab.node.member;

import org.jspecify.annotations.NullMarked;
