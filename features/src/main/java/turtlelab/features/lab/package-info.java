/** The labs that scenarios run on, and their reuse between scenarios. */
@NullMarked
package turtlelab.features.lab;

import org.jspecify.annotations.NullMarked;
