/**
 * The HTTP/1 server of a port: Javalin on Jetty with handed-in connections, and access to a
 * request's connection.
 */
@NullMarked
package turtlelab.node.listener.http;

import org.jspecify.annotations.NullMarked;
