/** The lab model: reads lab.yaml, and creates, starts, stops and inspects nodes. */
@NullMarked
package turtlelab.labctl.lab;

import org.jspecify.annotations.NullMarked;
