/** The v2 etcdctl's commands and command line. It uses plain HTTP and loads no gRPC. */
@NullMarked
package turtlelab.etcdctl.v2;

import org.jspecify.annotations.NullMarked;
