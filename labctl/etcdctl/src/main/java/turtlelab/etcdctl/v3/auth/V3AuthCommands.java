package turtlelab.etcdctl.v3.auth;

import java.util.function.Function;
import turtlelab.api.AuthDisableRequest;
import turtlelab.api.AuthEnableRequest;
import turtlelab.api.AuthGrpc;
import turtlelab.api.AuthRoleAddRequest;
import turtlelab.api.AuthUserGrantRoleRequest;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;
import turtlelab.etcdctl.v3.V3Subcommand;

/** {@code etcdctl auth}, and the dispatch of {@code user} and {@code role}. */
public final class V3AuthCommands {
    private static final String ROOT = "root";
    private final AuthCommandContext context;
    private final StdStreams streams;

    public V3AuthCommands(GrpcCluster cluster, ParsedFlags flags, Display display, StdStreams streams) {
        this.context = new AuthCommandContext(cluster, flags, display);
        this.streams = streams;
    }

    public void run(V3Subcommand command) throws GrpcCallException {
        var userCommands = new V3UserCommands(context, streams);
        var roleCommands = new V3RoleCommands(context);
        switch (command) {
            case USER_ADD -> userCommands.add();
            case USER_DELETE -> userCommands.delete();
            case USER_GET -> userCommands.get();
            case USER_LIST -> userCommands.list();
            case USER_PASSWD -> userCommands.setPassword();
            case USER_GRANT_ROLE -> userCommands.grantRole();
            case USER_REVOKE_ROLE -> userCommands.revokeRole();
            case ROLE_ADD -> roleCommands.add();
            case ROLE_DELETE -> roleCommands.delete();
            case ROLE_GET -> roleCommands.get();
            case ROLE_LIST -> roleCommands.list();
            case ROLE_GRANT_PERMISSION -> roleCommands.grantPermission();
            case ROLE_REVOKE_PERMISSION -> roleCommands.revokePermission();
            case AUTH_ENABLE -> enable();
            case AUTH_DISABLE -> disable();
            case AUTH_STATUS -> new AuthStatusCommand(context).run();
            default -> throw new IllegalArgumentException(command.words());
        }
    }

    private void enable() throws GrpcCallException {
        context.args(0, 0, "auth enable command does not accept any arguments");
        var request = AuthEnableRequest.getDefaultInstance();
        if (isRefused(it -> it.authEnable(request), "root user does not have root role")) {
            var _ = isRefused(
                    it -> it.roleAdd(
                            AuthRoleAddRequest.newBuilder().setName(ROOT).build()),
                    "role name already exists");
            var grant = AuthUserGrantRoleRequest.newBuilder()
                    .setUser(ROOT)
                    .setRole(ROOT)
                    .build();
            context.write(it -> it.userGrantRole(grant));
            context.write(it -> it.authEnable(request));
        }
        streams.out().println("Authentication Enabled");
    }

    private void disable() throws GrpcCallException {
        context.args(0, 0, "auth disable command does not accept any arguments");
        context.write(it -> it.authDisable(AuthDisableRequest.getDefaultInstance()));
        streams.out().println("Authentication Disabled");
    }

    private boolean isRefused(Function<AuthGrpc.AuthBlockingStub, ?> call, String message) throws GrpcCallException {
        try {
            context.write(call);
            return false;
        } catch (GrpcCallException e) {
            if (!CtlErrors.text(e).endsWith(message)) {
                throw e;
            }
            return true;
        }
    }
}
