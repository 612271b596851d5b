package turtlelab.common.client;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The users and roles of a {@link GatewayCluster}. */
public record RemoteAccounts(GatewayCluster cluster) {

    /** What a role may do with keys. */
    public enum Access {
        READ,
        WRITE,
        READWRITE
    }

    public void addUser(String user, String password) throws IOException, GatewayException {
        cluster.send("/v3/auth/user/add", Map.of("name", user, "password", password), false);
    }

    public void addRole(String role) throws IOException, GatewayException {
        cluster.send("/v3/auth/role/add", Map.of("name", role), false);
    }

    public void grantRole(String user, String role) throws IOException, GatewayException {
        cluster.write("/v3/auth/user/grant", Map.of("user", user, "role", role));
    }

    /** Grants access to all keys with this prefix, which may be empty. */
    public void grantPermission(String role, Access access, String prefix) throws IOException, GatewayException {
        var permission = new HashMap<>(GatewayJson.prefixRange(prefix));
        permission.put("permType", access.name());
        cluster.write("/v3/auth/role/grant", Map.of("name", role, "perm", permission));
    }

    public void enableAuthentication() throws IOException, GatewayException {
        cluster.send("/v3/auth/enable", Map.of(), false);
    }

    public void disableAuthentication() throws IOException, GatewayException {
        cluster.send("/v3/auth/disable", Map.of(), false);
    }

    public void changePassword(String user, String password) throws IOException, GatewayException {
        cluster.write("/v3/auth/user/changepw", Map.of("name", user, "password", password));
    }
}
