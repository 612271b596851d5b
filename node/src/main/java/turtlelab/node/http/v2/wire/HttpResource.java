package turtlelab.node.http.v2.wire;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.List;
import turtlelab.node.http.GoHttpErrors;

/** A path and its allowed methods. Any other method gets 405. */
public record HttpResource(String path, List<String> methods) {
    private static final List<HandlerType> ALL = List.of(
            HandlerType.GET,
            HandlerType.HEAD,
            HandlerType.POST,
            HandlerType.PUT,
            HandlerType.DELETE,
            HandlerType.PATCH,
            HandlerType.OPTIONS);

    public static HttpResource of(String path, String... methods) {
        return new HttpResource(path, List.of(methods));
    }

    /** A path whose handler looks at the method itself. */
    public static HttpResource anyMethod(String path) {
        return new HttpResource(path, ALL.stream().map(HandlerType::name).toList());
    }

    /** Registers the exact path. */
    public void register(RoutesConfig routes, Handler handler) {
        add(routes, path, handler);
    }

    /** Registers the path and everything below it. */
    public void registerTree(RoutesConfig routes, Handler handler) {
        add(routes, path, handler);
        add(routes, path + "/*", handler);
    }

    private void add(RoutesConfig routes, String at, Handler handler) {
        for (var method : ALL) {
            var known = methods.contains(method.name());
            routes.addHttpHandler(method, at, known ? handler : this::refuse);
        }
    }

    private void refuse(Context ctx) {
        GoHttpErrors.methodNotAllowed(ctx, String.join(",", methods));
    }
}
