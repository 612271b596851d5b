package turtlelab.node.http;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import turtlelab.node.listener.http.ClientConnection;

/** A filter that applies the host whitelist to WebSocket upgrades, which bypass the routes. */
final class UpgradeHostFilter extends Handler.Wrapper {
    private final AccessRules access;

    UpgradeHostFilter(AccessRules access) {
        this.access = access;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        var headers = request.getHeaders();
        if (headers.contains(HttpHeader.UPGRADE)
                && !access.allowsHost(headers.get(HttpHeader.HOST), ClientConnection.of(request))) {
            Response.writeError(request, response, callback, AccessRules.MISDIRECTED);
            return true;
        }
        return super.handle(request, response, callback);
    }
}
