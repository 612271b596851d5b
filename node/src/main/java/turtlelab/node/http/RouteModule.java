package turtlelab.node.http;

import io.javalin.config.RoutesConfig;

/** A module of additional routes on the client port, such as the v2 API. */
@FunctionalInterface
public interface RouteModule {
    /** None. */
    RouteModule NONE = _ -> {};

    /** Adds its routes, before all others. */
    void register(RoutesConfig routes);
}
