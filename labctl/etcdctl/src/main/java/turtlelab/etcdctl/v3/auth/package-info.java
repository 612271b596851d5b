/** Certificates and logins of the v3 etcdctl, and its commands for users and roles. */
@NullMarked
package turtlelab.etcdctl.v3.auth;

import org.jspecify.annotations.NullMarked;
