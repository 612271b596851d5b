package turtlelab.ctl.v3.auth;

import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import java.util.function.Function;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.GrpcCluster;
import turtlelab.ctl.display.Display;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.v3.Failures;
import turtlelab.ctl.v3.V3Verb;
import turtlelab.join.base.Streams;

/**
 * {@code etcdctl auth}, and the dispatch of {@code user} and {@code role}.
 */
public final class AccountCommands {
    private static final String ROOT = "root";
    private final Desk desk;
    private final Streams streams;

    public AccountCommands(GrpcCluster cluster, Flags flags, Display display, Streams streams) {
        this.desk = new Desk(cluster, flags, display);
        this.streams = streams;
    }

    public void run(V3Verb verb) throws CallFailed {
        var users = new Users(desk, streams);
        var roles = new Roles(desk);
        switch (verb) {
            case USER_ADD -> users.add();
            case USER_DELETE -> users.delete();
            case USER_GET -> users.get();
            case USER_LIST -> users.list();
            case USER_PASSWD -> users.setPassword();
            case USER_GRANT_ROLE -> users.grantRole();
            case USER_REVOKE_ROLE -> users.revokeRole();
            case ROLE_ADD -> roles.add();
            case ROLE_DELETE -> roles.delete();
            case ROLE_GET -> roles.get();
            case ROLE_LIST -> roles.list();
            case ROLE_GRANT_PERMISSION -> roles.permit();
            case ROLE_REVOKE_PERMISSION -> roles.forbid();
            case AUTH_ENABLE -> enable();
            case AUTH_DISABLE -> disable();
            case AUTH_STATUS -> new StatusCommand(desk).run();
            default -> throw new IllegalArgumentException(verb.words());
        }
    }

    private void enable() throws CallFailed {
        desk.words(0, 0, "auth enable command does not accept any arguments");
        var request = AuthEnableRequest.getDefaultInstance();
        if (isRefused(it -> it.authEnable(request), "root user does not have root role")) {
            var _ =
                    isRefused(
                            it -> it.roleAdd(AuthRoleAddRequest.newBuilder().setName(ROOT).build()),
                            "role name already exists");
            var grant = AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build();
            desk.write(it -> it.userGrantRole(grant));
            desk.write(it -> it.authEnable(request));
        }
        streams.out().println("Authentication Enabled");
    }

    private void disable() throws CallFailed {
        desk.words(0, 0, "auth disable command does not accept any arguments");
        desk.write(it -> it.authDisable(AuthDisableRequest.getDefaultInstance()));
        streams.out().println("Authentication Disabled");
    }

    private boolean isRefused(Function<AuthGrpc.AuthBlockingStub, ?> call, String words)
            throws CallFailed {
        try {
            desk.write(call);
            return false;
        } catch (CallFailed e) {
            if (!Failures.text(e).endsWith(words)) {
                throw e;
            }
            return true;
        }
    }
}
