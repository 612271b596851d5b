package turtlelab.etcdctl.v3.auth;

import io.grpc.Status;
import turtlelab.api.AuthStatusRequest;
import turtlelab.api.AuthStatusResponse;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.ResponseHeader;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code etcdctl auth status}. */
record AuthStatusCommand(AuthCommandContext context) {

    void run() throws GrpcCallException {
        context.args(0, 0, "auth status command does not accept any arguments");
        context.display().authStatus(fetch());
    }

    private AuthStatusResponse fetch() throws GrpcCallException {
        try {
            return context.read(it -> it.authStatus(AuthStatusRequest.getDefaultInstance()));
        } catch (GrpcCallException e) {
            if (e.status().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return AuthStatusResponse.newBuilder()
                    .setHeader(ResponseHeader.getDefaultInstance())
                    .setEnabled(checksLogins())
                    .build();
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
