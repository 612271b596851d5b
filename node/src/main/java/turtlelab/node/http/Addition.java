package turtlelab.node.http;

import io.javalin.config.RoutesConfig;

/** What else is served on the client port, such as v2. */
@FunctionalInterface
public interface Addition {
    /** None. */
    Addition NONE = _ -> {};

    /** Adds its routes, before all others. */
    void register(RoutesConfig routes);
}
