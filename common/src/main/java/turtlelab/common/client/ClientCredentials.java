package turtlelab.common.client;

import java.util.function.UnaryOperator;
import turtlelab.common.tls.Tls;

/**
 * The credentials and routing for a cluster's gateway.
 *
 * @param token empty for none
 * @param route maps an advertised URL to the one to dial; they differ behind NAT
 */
public record ClientCredentials(Tls tls, String token, UnaryOperator<String> route) {
    public static final ClientCredentials NONE =
            new ClientCredentials(Tls.NONE, "", UnaryOperator.identity());
}
