package turtlelab.etcdctl.v3.auth;

import java.util.List;
import java.util.stream.Collectors;
import turtlelab.api.AuthUserAddRequest;
import turtlelab.api.AuthUserChangePasswordRequest;
import turtlelab.api.AuthUserDeleteRequest;
import turtlelab.api.AuthUserGetRequest;
import turtlelab.api.AuthUserGrantRoleRequest;
import turtlelab.api.AuthUserListRequest;
import turtlelab.api.AuthUserRevokeRoleRequest;
import turtlelab.api.UserAddOptions;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.context.PasswordPrompt;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code etcdctl user}. */
record V3UserCommands(AuthCommandContext context, StdStreams streams) {

    void add() throws GrpcCallException {
        var arg = context.name("user", "add");
        var given = context.flags().text("new-user-password", "");
        var request = AuthUserAddRequest.newBuilder().setName(arg);
        if (context.flags().isOn("no-password")) {
            request.setOptions(UserAddOptions.newBuilder().setNoPassword(true));
        } else if (!given.isEmpty()) {
            request.setPassword(given);
        } else if (arg.startsWith(":")) {
            throw CtlErrors.badArguments("empty user name is not allowed");
        } else {
            var parts = arg.split(":", 2);
            request.setName(parts[0]).setPassword(parts.length == 2 ? parts[1] : password(arg));
        }
        context.change(it -> it.userAdd(request.build()), "User " + request.getName() + " created");
    }

    void delete() throws GrpcCallException {
        var request = AuthUserDeleteRequest.newBuilder()
                .setName(context.name("user", "delete"))
                .build();
        context.change(it -> it.userDelete(request), "User " + request.getName() + " deleted");
    }

    void get() throws GrpcCallException {
        var request = AuthUserGetRequest.newBuilder()
                .setName(context.name("user", "get"))
                .build();
        var user = context.read(it -> it.userGet(request));
        var title = "User: " + request.getName();
        if (context.flags().isOn("detail")) {
            streams.out().println(title);
            for (var role : user.getRolesList()) {
                streams.out().println();
                new V3RoleCommands(context).show(role);
            }
        } else {
            var roles = user.getRolesList().stream().map(" "::concat).collect(Collectors.joining("", "Roles:", ""));
            context.display().message(user, List.of(title, roles));
        }
    }

    void list() throws GrpcCallException {
        context.args(0, 0, "user list command requires no arguments");
        var all = context.read(it -> it.userList(AuthUserListRequest.getDefaultInstance()));
        context.display().message(all, all.getUsersList());
    }

    void setPassword() throws GrpcCallException {
        var name = context.name("user", "passwd");
        var request = AuthUserChangePasswordRequest.newBuilder()
                .setName(name)
                .setPassword(password(name))
                .build();
        context.change(it -> it.userChangePassword(request), "Password updated");
    }

    void grantRole() throws GrpcCallException {
        var args = context.args(2, 2, "user grant command requires user name and role name as its argument");
        var request = AuthUserGrantRoleRequest.newBuilder()
                .setUser(args.get(0))
                .setRole(args.get(1))
                .build();
        context.change(
                it -> it.userGrantRole(request), "Role %s is granted to user %s".formatted(args.get(1), args.get(0)));
    }

    void revokeRole() throws GrpcCallException {
        var args = context.args(2, 2, "user revoke-role requires user name and role name as its argument");
        var request = AuthUserRevokeRoleRequest.newBuilder()
                .setName(args.get(0))
                .setRole(args.get(1))
                .build();
        context.change(
                it -> it.userRevokeRole(request),
                "Role %s is revoked from user %s".formatted(args.get(1), args.get(0)));
    }

    private String password(String name) {
        var prompt = new PasswordPrompt(streams);
        if (!context.flags().isOn("interactive", true)) {
            return prompt.line().strip();
        }
        var first = prompt.secret("Password of " + name + ": ");
        if (first.isEmpty()) {
            throw CtlErrors.badArguments("empty password");
        }
        if (!first.equals(prompt.secret("Type password of " + name + " again for confirmation: "))) {
            throw CtlErrors.badArguments("given passwords are different");
        }
        return first;
    }
}
