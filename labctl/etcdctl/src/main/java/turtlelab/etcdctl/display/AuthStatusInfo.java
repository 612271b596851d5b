package turtlelab.etcdctl.display;

import io.etcd.jetcd.api.ResponseHeader;

/**
 * Whether authentication is enabled.
 *
 * @param revision grows with every change of users and roles; 0 if the cluster does not report it
 */
public record AuthStatusInfo(ResponseHeader header, boolean enabled, long revision) {}
