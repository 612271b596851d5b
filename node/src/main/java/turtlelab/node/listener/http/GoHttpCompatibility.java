package turtlelab.node.listener.http;

import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;

/** A request customizer that makes Jetty and Javalin behave like Go's server on every route. */
final class GoHttpCompatibility implements HttpConfiguration.Customizer {
    private static final Set<String> KNOWN_METHODS = Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH");

    @Override
    public Request customize(Request request, HttpFields.Mutable responseHeaders) {
        request.addHttpStreamWrapper(SpacedType::new);
        UnreadBodyStream.addTo(request);
        return KNOWN_METHODS.contains(request.getMethod()) ? request : new UnknownMethod(request);
    }

    /**
     * A wrapper that maps unknown methods to PATCH. Go routes by path alone and lets the handler
     * reject the method, and no etcd route distinguishes PATCH from an unknown method.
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

    /** A wrapper that restores the space Jetty strips from {@code text/plain; charset=utf-8}. */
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
