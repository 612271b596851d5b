package turtlelab.ctl.display;

import io.etcd.jetcd.api.ResponseHeader;

/**
 * Whether a cluster asks for users.
 *
 * @param revision grows with every change of users and roles; 0 when the cluster does not tell it
 */
public record AuthStatus(ResponseHeader header, boolean enabled, long revision) {}
