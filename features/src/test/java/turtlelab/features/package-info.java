/** Acceptance tests: user-facing guarantees as scenarios that run against a real lab. */
@NullMarked
package turtlelab.features;

import org.jspecify.annotations.NullMarked;
