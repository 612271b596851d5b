package turtlelab.node.listener.http;

import org.eclipse.jetty.ee10.servlet.SessionHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * A session handler that skips the unused session lookup, which costs about a tenth of each
 * request's time.
 */
final class NoOpSessionHandler extends SessionHandler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        var next = getHandler();
        return next != null && next.handle(request, response, callback);
    }
}
