package turtlelab.labctl.fault.outage;

import java.util.Set;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent;

/**
 * The outage in which the cluster itself stops accepting a client's token. The client is cut off meanwhile, so that it
 * never sees a cluster without authentication.
 */
final class TokenOutage extends ClientOutage {
    private ClientState before;

    TokenOutage(OutageContext context, ClientState before) {
        super(context);
        this.before = before;
    }

    /** etcd drops a user's tokens when its password is set, and all tokens when authentication is turned off. */
    @Override
    public void complete() throws InterruptedException {
        var cluster = context.cluster();
        var login = context.lab()
                .clientConfig()
                .credentials()
                .login()
                .orElseThrow(() -> context.notMet("labctl has no login", "set ETCDCTL_USER to root:PASSWORD"));
        if (login.user().equals(before.user())) {
            cluster.update(it -> it.accounts().changePassword(login.user(), login.password()));
        } else {
            try {
                cluster.update(it -> it.accounts().disableAuthentication());
            } finally {
                cluster.update(it -> it.accounts().enableAuthentication());
            }
        }
        context.changeKeys();
        cluster.awaitApplied();
        before = context.probe().read();
    }

    /** A client that logs in before each request never presents the old token. */
    @Override
    public void awaitAftermath() throws InterruptedException {
        context.awaitEvent(
                before,
                Set.of(TrafficEvent.Kind.TOKEN_REFUSED, TrafficEvent.Kind.LOGIN),
                "it has sent no request that needs its token");
    }
}
