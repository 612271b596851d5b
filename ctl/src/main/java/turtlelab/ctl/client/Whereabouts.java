package turtlelab.ctl.client;

import java.util.List;
import java.util.function.Supplier;

/**
 * A list of endpoints that can be resolved again when none responds, since DNS records change with the membership.
 * @param known the endpoints, in the order in which they are tried
 * @param anew resolves them again; returns the known ones on failure
 */
public record Whereabouts(List<String> known, Supplier<List<String>> anew) {

    public Whereabouts {
        known = List.copyOf(known);
    }

    /**
 * Returns a resolver for explicitly given endpoints.
 */
    public static Whereabouts fixed(List<String> endpoints) {
        return new Whereabouts(endpoints, () -> endpoints);
    }

    /**
 * Resolves the endpoints again.
 */
    public Whereabouts again() {
        return new Whereabouts(anew.get(), anew);
    }
}
