/** Plain HTTP and JSON, made to load quickly. */
@NullMarked
package turtlelab.etcdctl.http;

import org.jspecify.annotations.NullMarked;
