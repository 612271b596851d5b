package turtlelab.labctl.fault.outage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.client.Login;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The outage in which the cluster itself stops accepting a client's token. The client is cut off meanwhile, so that it
 * never sees a cluster without authentication.
 */
final class TokenOutage implements ClientOutage {
    @Override
    public boolean needsTraffic() {
        return true;
    }

    @Override
    public List<Kind> signs() {
        return List.of(Kind.LOGIN);
    }

    @Override
    public Optional<String> findLack(ClientState client) {
        return ClientOutage.lackIf(client.user().isEmpty(), "it has not logged in with a password");
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        var target = context.target();
        var login = target.login()
                .orElseThrow(() -> context.notMet("labctl has no login", "set ETCDCTL_USER to root:PASSWORD"));
        var whileCutOff = new ArrayList<ClientState>();
        var fault = context.runUnderFault(() -> {
            dropTokens(target.readClient().user(), login, target);
            new KeyChanger(context).change();
            target.awaitApplied();
            whileCutOff.add(target.readClient());
        });
        // A client that logs in before each request never presents the old token.
        context.awaitEvent(
                whileCutOff.getFirst(),
                Set.of(Kind.TOKEN_REFUSED, Kind.LOGIN),
                "it has sent no request that needs its token");
        return fault;
    }

    /** etcd drops a user's tokens when its password is set, and all tokens when authentication is turned off. */
    private static void dropTokens(String user, Login own, OutageTarget target) throws InterruptedException {
        if (own.user().equals(user)) {
            target.setPassword(own);
            return;
        }
        try {
            target.setAuthentication(false);
        } finally {
            target.setAuthentication(true);
        }
    }
}
