package turtlelab.node.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.node.state.v2.auth.V2AuthView;
import turtlelab.node.state.v2.auth.V2Permissions;
import turtlelab.node.state.v2.auth.V2Role;
import turtlelab.node.state.v2.auth.V2User;

class V2AuthorizerTest {
    private static final PasswordHasher PASSWORDS = new PasswordHasher(new SecureRandom(), 4);
    private static final V2Credentials ROOT = new V2Credentials.Basic("root", "root's");
    private static final V2Credentials ANN = new V2Credentials.Basic("ann", "ann's");
    private static final Map<String, V2User> USERS = Map.of(
            "root", new V2User("root", PASSWORDS.hash("root's"), null),
            "ann", new V2User("ann", PASSWORDS.hash("ann's"), List.of("r", "no such")));
    private static final Map<String, V2Role> ROLES = Map.of(
            "r",
            new V2Role("r", new V2Permissions(List.of("/one", "/r/*"), List.of("/w*"))),
            "guest",
            new V2Role("guest", new V2Permissions(List.of("/pub/*"), null)));

    private final V2Authorizer guard = guard(true);

    @ParameterizedTest
    @CsvSource({
        "/one, false, false, true",
        "/one, false, true, false",
        "/one, true, false, false",
        "/one/below, false, false, false",
        "/r/a/b, false, false, true",
        "/r/a, true, false, true",
        "/r, false, false, false",
        "/r/, true, false, true",
        "/w, false, true, true",
        "/wide, true, true, true",
        "/w, false, false, false",
        "/pub/a, false, false, false",
    })
    void aUserMayAccessWhatTheRolesAllow(String key, boolean recursive, boolean write, boolean allowed)
            throws Exception {
        var access = new V2Authorizer.Access(key, recursive, write);
        assertThat(guard.mayAccess(ANN, access)).isEqualTo(allowed);
        assertThat(guard.mayAccess(ROOT, access)).isTrue();
        assertThat(guard.mayAccess(new V2Credentials.Basic("ann", "wrong"), access))
                .isFalse();
        assertThat(guard.mayAccess(new V2Credentials.Basic("eve", "ann's"), access))
                .isFalse();
        assertThat(guard.mayAccess(new V2Credentials.Malformed(), access)).isFalse();
    }

    @Test
    void anAnonymousCallerIsAGuest() throws Exception {
        var anonymous = new V2Credentials.Anonymous();
        assertThat(guard.mayAccess(anonymous, new V2Authorizer.Access("/pub/a", false, false)))
                .isTrue();
        assertThat(guard.mayAccess(anonymous, new V2Authorizer.Access("/pub/a", false, true)))
                .isFalse();
        assertThat(guard.mayAccess(anonymous, new V2Authorizer.Access("/one", false, false)))
                .isFalse();
    }

    @Test
    void onlyRootIsRoot() throws Exception {
        assertThat(guard.isRoot(ROOT)).isTrue();
        assertThat(guard.isRoot(ANN)).isFalse();
        assertThat(guard.isRoot(new V2Credentials.Basic("root", "ann's"))).isFalse();
        assertThat(guard.isRoot(new V2Credentials.Anonymous())).isFalse();
    }

    @Test
    void withoutAuthenticationEverybodyMayDoEverything() throws Exception {
        var open = guard(false);
        var anything = new V2Authorizer.Access("/any", true, true);
        assertThat(open.isRoot(new V2Credentials.Anonymous())).isTrue();
        assertThat(open.mayAccess(new V2Credentials.Malformed(), anything)).isTrue();
    }

    @Test
    void aCallerIsReadFromItsHeader() {
        assertThat(V2Credentials.of(null)).isEqualTo(new V2Credentials.Anonymous());
        assertThat(V2Credentials.of("Basic YTpiOmM=")).isEqualTo(new V2Credentials.Basic("a", "b:c"));
        assertThat(V2Credentials.of("basic YTo=")).isEqualTo(new V2Credentials.Basic("a", ""));
        for (var garbled : List.of("Bearer x", "Basic", "Basic !", "Basic YQ==")) {
            assertThat(V2Credentials.of(garbled)).as(garbled).isEqualTo(new V2Credentials.Malformed());
        }
    }

    private static V2Authorizer guard(boolean enabled) {
        var view = new V2AuthView(enabled, new TreeMap<>(USERS), new TreeMap<>(ROLES));
        return new V2Authorizer(() -> view, PASSWORDS);
    }
}
