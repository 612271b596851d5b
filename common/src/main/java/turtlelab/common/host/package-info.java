/** The only package that knows how Linux, macOS and Windows differ: in processes, files, programs and shells. */
@NullMarked
package turtlelab.common.host;

import org.jspecify.annotations.NullMarked;
