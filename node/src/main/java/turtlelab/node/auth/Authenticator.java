package turtlelab.node.auth;

import java.util.Optional;

/**
 * The means of authenticating users.
 *
 * @param tokens empty if login is disabled, and users authenticate only by certificate
 */
public record Authenticator(PasswordHasher passwordHasher, Optional<TokenProvider> tokens) {}
