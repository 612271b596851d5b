/**
 * The soak test with real processes and seeded faults. After each round all members must hold the
 * same data, including every acknowledged write. Started by .ci/soak.
 */
@NullMarked
package turtlelab.node.soak;

import org.jspecify.annotations.NullMarked;
