/**
 * Architecture tests: the allowed dependencies between labctl's packages.
 */
@NullMarked
package turtlelab.labctl.house;

import org.jspecify.annotations.NullMarked;
