package turtlelab.etcdctl.v3.auth;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.Status;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.UntypedCall;
import turtlelab.etcdctl.display.AuthStatusInfo;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code etcdctl auth status}. */
record AuthStatusCommand(AuthCommandContext context) {
    private static final UntypedCall STATUS = new UntypedCall(AuthGrpc.SERVICE_NAME, "AuthStatus");

    void run() throws GrpcCallException {
        context.args(0, 0, "auth status command does not accept any arguments");
        context.display().authStatus(fetch());
    }

    private AuthStatusInfo fetch() throws GrpcCallException {
        try {
            var response = context.cluster().read(STATUS::invoke);
            return new AuthStatusInfo(
                    UntypedCall.header(response),
                    UntypedCall.number(response, 2) != 0,
                    UntypedCall.number(response, 3));
        } catch (GrpcCallException e) {
            if (e.status().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return new AuthStatusInfo(ResponseHeader.getDefaultInstance(), checksLogins(), 0);
        }
    }

    /** etcd 3.4 lacks the RPC, but its error for an empty login reveals the status. */
    private boolean checksLogins() throws GrpcCallException {
        try {
            context.read(it -> it.authenticate(AuthenticateRequest.getDefaultInstance()));
            return true;
        } catch (GrpcCallException e) {
            var refusal = CtlErrors.text(e);
            if (!refusal.startsWith("etcdserver: authentication ")) {
                throw e;
            }
            return !refusal.endsWith("is not enabled");
        }
    }
}
