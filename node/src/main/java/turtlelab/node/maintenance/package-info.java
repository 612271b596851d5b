/** Background maintenance: auto compaction and corruption checks. */
@NullMarked
package turtlelab.node.maintenance;

import org.jspecify.annotations.NullMarked;
