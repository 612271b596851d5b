/** A lab's CA, its certificates, and their distribution to the nodes. */
@NullMarked
package turtlelab.labctl.cert;

import org.jspecify.annotations.NullMarked;
