package turtlelab.etcdctl.v3.auth;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import turtlelab.api.AuthRoleAddRequest;
import turtlelab.api.AuthRoleDeleteRequest;
import turtlelab.api.AuthRoleGetRequest;
import turtlelab.api.AuthRoleGetResponse;
import turtlelab.api.AuthRoleGrantPermissionRequest;
import turtlelab.api.AuthRoleListRequest;
import turtlelab.api.AuthRoleRevokePermissionRequest;
import turtlelab.api.Permission;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.v3.CtlErrors;
import turtlelab.etcdctl.v3.CtlKeyRange;

/** {@code etcdctl role}. */
record V3RoleCommands(AuthCommandContext context) {
    void add() throws GrpcCallException {
        var request = AuthRoleAddRequest.newBuilder()
                .setName(context.name("role", "add"))
                .build();
        context.change(it -> it.roleAdd(request), "Role " + request.getName() + " created");
    }

    void delete() throws GrpcCallException {
        var request = AuthRoleDeleteRequest.newBuilder()
                .setRole(context.name("role", "delete"))
                .build();
        context.change(it -> it.roleDelete(request), "Role " + request.getRole() + " deleted");
    }

    void get() throws GrpcCallException {
        show(context.name("role", "get"));
    }

    void show(String name) throws GrpcCallException {
        var role = context.read(
                it -> it.roleGet(AuthRoleGetRequest.newBuilder().setRole(name).build()));
        var lines = new ArrayList<>(List.of("Role " + name, "KV Read:"));
        lines.addAll(allBut(Permission.Type.WRITE, role));
        lines.add("KV Write:");
        lines.addAll(allBut(Permission.Type.READ, role));
        context.display().message(role, lines);
    }

    private static List<String> allBut(Permission.Type other, AuthRoleGetResponse role) {
        return role.getPermList().stream()
                .filter(it -> it.getPermType() != other)
                .map(it -> new CtlKeyRange(it.getKey(), it.getRangeEnd()))
                .map(it -> "\t"
                        + shown(it)
                        + (it.equals(CtlKeyRange.prefix(it.from()))
                                ? " (prefix " + it.from().toStringUtf8() + ")"
                                : ""))
                .toList();
    }

    private static String shown(CtlKeyRange range) {
        var key = range.from().toStringUtf8();
        return switch (range.end().toStringUtf8()) {
            case "" -> key;
            case "\0" -> "[" + key + ", <open ended>";
            default -> "[" + key + ", " + range.end().toStringUtf8() + ")";
        };
    }

    void list() throws GrpcCallException {
        context.args(0, 0, "role list command requires no arguments");
        var all = context.read(it -> it.roleList(AuthRoleListRequest.getDefaultInstance()));
        context.display().message(all, all.getRolesList());
    }

    void grantPermission() throws GrpcCallException {
        var args = context.args(
                3,
                Integer.MAX_VALUE,
                "role grant command requires role name, permission type, and key [endkey] as its argument");
        var type = args.get(1).toUpperCase(Locale.ROOT);
        if (!type.matches("READ|WRITE|READWRITE")) {
            throw CtlErrors.badArguments("invalid permission type: " + args.get(1));
        }
        var range = range(args.subList(2, args.size()));
        var request = AuthRoleGrantPermissionRequest.newBuilder().setName(args.getFirst());
        request.getPermBuilder()
                .setPermType(Permission.Type.valueOf(type))
                .setKey(range.from())
                .setRangeEnd(range.end());
        context.change(it -> it.roleGrantPermission(request.build()), "Role " + args.getFirst() + " updated");
    }

    void revokePermission() throws GrpcCallException {
        var args = context.args(
                2,
                Integer.MAX_VALUE,
                "role revoke-permission command requires role name and key [endkey] as its argument");
        var range = range(args.subList(1, args.size()));
        var request = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(args.getFirst())
                .setKey(range.from())
                .setRangeEnd(range.end())
                .build();
        var typed = shown(new CtlKeyRange(ByteString.copyFromUtf8(args.get(1)), range.end()));
        context.change(
                it -> it.roleRevokePermission(request),
                "Permission of %s %s is revoked from role %s"
                        .formatted(range.end().isEmpty() ? "key" : "range", typed, args.getFirst()));
    }

    private CtlKeyRange range(List<String> keys) {
        var ways = Stream.of("prefix", "from-key").filter(context.flags()::isOn).toList();
        var key = ByteString.copyFromUtf8(keys.getFirst());
        if (ways.isEmpty()) {
            return new CtlKeyRange(key, ByteString.copyFromUtf8(keys.size() > 1 ? keys.get(1) : ""));
        }
        if (keys.size() > 1) {
            throw CtlErrors.badArguments("unexpected endkey argument with --" + ways.getFirst() + " flag");
        }
        if (ways.size() > 1) {
            throw CtlErrors.badArguments("--from-key and --prefix flags are mutually exclusive");
        }
        return ways.contains("prefix") ? CtlKeyRange.prefix(key) : CtlKeyRange.from(key);
    }
}
