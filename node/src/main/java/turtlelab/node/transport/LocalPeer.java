package turtlelab.node.transport;

import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.UrlSet;
import turtlelab.node.tls.PortTls;

/** This node's identity and settings in the peer transport. */
public record LocalPeer(ClusterId cluster, MemberId id, UrlSet urls, TimeSource time, PortTls tls) {}
