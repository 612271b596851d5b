package turtlelab.etcdctl.client;

import java.util.List;
import java.util.function.Supplier;

/**
 * A list of endpoints that can be resolved again when none responds, since DNS records change with
 * the membership.
 *
 * @param known the endpoints, in the order in which they are tried
 * @param lookup resolves them again; returns the known ones on failure
 */
public record EndpointResolver(List<String> known, Supplier<List<String>> lookup) {

    public EndpointResolver {
        known = List.copyOf(known);
    }

    /** Returns a resolver for explicitly given endpoints. */
    public static EndpointResolver fixed(List<String> endpoints) {
        return new EndpointResolver(endpoints, () -> endpoints);
    }

    /** Resolves the endpoints again. */
    public EndpointResolver refresh() {
        return new EndpointResolver(lookup.get(), lookup);
    }
}
