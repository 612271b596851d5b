package turtlelab.ctl.v3.auth;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.Status;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.NewerCall;
import turtlelab.ctl.display.AuthStatus;
import turtlelab.ctl.v3.Failures;

/** {@code etcdctl auth status}. */
record StatusCommand(Desk desk) {
    private static final NewerCall STATUS = new NewerCall(AuthGrpc.SERVICE_NAME, "AuthStatus");

    void run() throws CallFailed {
        desk.words(0, 0, "auth status command does not accept any arguments");
        desk.display().authStatus(ask());
    }

    private AuthStatus ask() throws CallFailed {
        try {
            var told = desk.cluster().read(STATUS::ask);
            return new AuthStatus(
                    NewerCall.header(told),
                    NewerCall.number(told, 2) != 0,
                    NewerCall.number(told, 3));
        } catch (CallFailed e) {
            if (e.status().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return new AuthStatus(ResponseHeader.getDefaultInstance(), checksLogins(), 0);
        }
    }

    /**
 * etcd 3.4 lacks the RPC, but its error for an empty login reveals the status.
 */
    private boolean checksLogins() throws CallFailed {
        try {
            desk.read(it -> it.authenticate(AuthenticateRequest.getDefaultInstance()));
            return true;
        } catch (CallFailed e) {
            var refusal = Failures.text(e);
            if (!refusal.startsWith("etcdserver: authentication ")) {
                throw e;
            }
            return !refusal.endsWith("is not enabled");
        }
    }
}
