/** The routes of etcd's v2 HTTP API: keys, members, machines and stats. Contains no store logic. */
@NullMarked
package turtlelab.node.http.v2;

import org.jspecify.annotations.NullMarked;
