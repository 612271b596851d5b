package turtlelab.node.front.http;

import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;

/** Where Jetty and Javalin would treat a request otherwise than Go's server, on every route. */
final class GoManners implements HttpConfiguration.Customizer {
    private static final Set<String> KNOWN =
            Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH");

    @Override
    public Request customize(Request request, HttpFields.Mutable answer) {
        request.addHttpStreamWrapper(SpacedType::new);
        return KNOWN.contains(request.getMethod()) ? request : new UnknownMethod(request);
    }

    /**
     * Go finds a route by its path alone, and the route refuses the method. No route of etcd tells
     * PATCH from a method that nobody knows, so ours need to know only that one.
     */
    private static final class UnknownMethod extends Request.Wrapper {
        UnknownMethod(Request request) {
            super(request);
        }

        @Override
        public String getMethod() {
            return "PATCH";
        }
    }

    /** Jetty takes the space out of {@code text/plain; charset=utf-8}. */
    private static final class SpacedType extends HttpStream.Wrapper {
        SpacedType(HttpStream stream) {
            super(stream);
        }

        @Override
        public void prepareResponse(HttpFields.Mutable headers) {
            var type = headers.get(HttpHeader.CONTENT_TYPE);
            if (type != null && type.contains(";charset=")) {
                headers.put(HttpHeader.CONTENT_TYPE, type.replace(";charset=", "; charset="));
            }
            super.prepareResponse(headers);
        }
    }
}
