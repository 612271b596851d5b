package turtlelab.node.state.auth;

import turtlelab.node.state.mvcc.KeyRange;

/** A change of users or roles. Passwords are already hashed; an empty hash means no password. */
public sealed interface AccountChange {
    record Enable() implements AccountChange {}

    record Disable() implements AccountChange {}

    record AddUser(String user, String hash) implements AccountChange {}

    record DeleteUser(String user) implements AccountChange {}

    record SetPassword(String user, String hash) implements AccountChange {}

    record GrantRole(String user, String role) implements AccountChange {}

    record RevokeRole(String user, String role) implements AccountChange {}

    record AddRole(String role) implements AccountChange {}

    record DeleteRole(String role) implements AccountChange {}

    record GrantPermission(String role, Permission permission) implements AccountChange {}

    record RevokePermission(String role, KeyRange range) implements AccountChange {}
}
