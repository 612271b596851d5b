package turtlelab.node.state.auth;

import turtlelab.node.state.mvcc.KeyRange;

/** What a role allows on a range of keys. */
public record Permission(KeyRange range, boolean reads, boolean writes) {}
