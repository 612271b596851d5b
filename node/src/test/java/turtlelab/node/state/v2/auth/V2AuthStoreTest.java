package turtlelab.node.state.v2.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.v2.V2Store;
import turtlelab.node.state.v2.auth.V2AuthCommand.ChangeRole;
import turtlelab.node.state.v2.auth.V2AuthCommand.ChangeUser;
import turtlelab.node.state.v2.auth.V2AuthCommand.CreateRole;
import turtlelab.node.state.v2.auth.V2AuthCommand.CreateUser;
import turtlelab.node.state.v2.auth.V2AuthCommand.DeleteRole;
import turtlelab.node.state.v2.auth.V2AuthCommand.DeleteUser;
import turtlelab.node.state.v2.auth.V2AuthCommand.Disable;
import turtlelab.node.state.v2.auth.V2AuthCommand.Enable;
import turtlelab.node.state.v2.auth.V2AuthCommand.PutUser;
import turtlelab.node.state.v2.auth.V2AuthResult.Done;
import turtlelab.node.state.v2.auth.V2AuthResult.OfRole;
import turtlelab.node.state.v2.auth.V2AuthResult.OfUser;
import turtlelab.node.state.v2.auth.V2AuthResult.Reason;
import turtlelab.node.state.v2.auth.V2AuthResult.Refused;

class V2AuthStoreTest {
    private final FakeStore fakeStore = new FakeStore();
    private final V2AuthStore store = new V2AuthStore(fakeStore);

    @Test
    void authenticationNeedsRootAndMakesTheGuest() {
        assertThat(apply(new Enable()))
                .isEqualTo(refused(Reason.CONFLICT, "No root user available, please create one"));
        apply(new PutUser("root", "#"));
        assertThat(apply(new Enable())).isEqualTo(new Done());
        assertThat(store.view().enabled()).isTrue();
        assertThat(store.view().role("guest")).contains(V2Role.DEFAULT_GUEST);
        assertThat(apply(new Enable())).isEqualTo(refused(Reason.CONFLICT, "already enabled"));
        assertThat(apply(new Disable())).isEqualTo(new Done());
        assertThat(apply(new Disable())).isEqualTo(refused(Reason.CONFLICT, "already disabled"));
    }

    @Test
    void aGuestWhoWasChangedStaysSo() {
        var guest = new V2Role("guest", V2Permissions.NONE);
        apply(new CreateRole(guest));
        apply(new PutUser("root", "#"));
        apply(new Enable());
        assertThat(store.view().role("guest")).contains(guest);
    }

    @Test
    void rootHasItsRoleAndOthersHaveNone() {
        assertThat(apply(new PutUser("root", "#")))
                .isEqualTo(new OfUser(new V2User("root", "#", List.of("root")), true));
        assertThat(apply(new PutUser("ann", "#"))).isEqualTo(new OfUser(new V2User("ann", "#", null), true));
        assertThat(apply(new CreateUser("bob", "#", List.of("r"))))
                .isEqualTo(new OfUser(new V2User("bob", "#", List.of("r")), true));
    }

    @Test
    void aUserWithoutPasswordIsRefusedAndOneThatExistsToo() {
        assertThat(apply(new CreateUser("ann", null, null)))
                .isEqualTo(refused(Reason.INVALID, "Cannot create user ann with an empty password"));
        apply(new PutUser("ann", "#"));
        assertThat(apply(new CreateUser("ann", "#", null)))
                .isEqualTo(refused(Reason.CONFLICT, "User ann already exists."));
        assertThat(apply(new PutUser("ann", "other")))
                .isEqualTo(new OfUser(new V2User("ann", "other", List.of()), false));
    }

    @Test
    void rolesAreGrantedOnceAndRevokedWhenHeld() {
        apply(new PutUser("ann", "#"));
        assertThat(apply(new ChangeUser("ann", null, List.of("b", "a"), List.of())))
                .isEqualTo(new OfUser(new V2User("ann", "#", List.of("a", "b")), false));
        assertThat(apply(new ChangeUser("ann", null, List.of("a"), List.of())))
                .isEqualTo(refused(Reason.CONFLICT, "Granting duplicate role a for user ann"));
        assertThat(apply(new ChangeUser("ann", null, List.of(), List.of("c"))))
                .isEqualTo(refused(Reason.CONFLICT, "Revoking ungranted role c for user ann"));
        assertThat(apply(new ChangeUser("ann", null, List.of(), List.of())))
                .isEqualTo(refused(Reason.INVALID, "User not updated. Use grant/revoke/password to update the user."));
        assertThat(apply(new ChangeUser("eve", null, List.of("a"), List.of())))
                .isEqualTo(refused(Reason.MISSING, "User eve does not exist."));
        assertThat(apply(new ChangeUser("ann", "new", List.of("c"), List.of("a"))))
                .isEqualTo(new OfUser(new V2User("ann", "new", List.of("b", "c")), false));
    }

    @Test
    void rootCannotBeDeletedWhileItIsNeeded() {
        apply(new PutUser("root", "#"));
        apply(new Enable());
        assertThat(apply(new DeleteUser("root")))
                .isEqualTo(refused(Reason.FORBIDDEN, "Cannot delete root user while auth is enabled."));
        apply(new Disable());
        assertThat(apply(new DeleteUser("root"))).isEqualTo(new Done());
        assertThat(apply(new DeleteUser("root"))).isEqualTo(refused(Reason.MISSING, "User root does not exist"));
    }

    @Test
    void theRoleRootNeverChanges() {
        var reason = refused(Reason.FORBIDDEN, "Cannot modify role root: is root role.");
        assertThat(apply(new CreateRole(new V2Role("root", V2Permissions.NONE))))
                .isEqualTo(reason);
        assertThat(apply(new ChangeRole("root", reading("/a"), null))).isEqualTo(reason);
        assertThat(apply(new DeleteRole("root"))).isEqualTo(reason);
    }

    @Test
    void permissionsAreGrantedOnceAndRevokedInSilence() {
        var role = new V2Role("r", reading("/a"));
        assertThat(apply(new CreateRole(role))).isEqualTo(new OfRole(role, true));
        assertThat(apply(new CreateRole(role))).isEqualTo(refused(Reason.CONFLICT, "Role r already exists."));
        assertThat(apply(new ChangeRole("r", reading("/a"), null)))
                .isEqualTo(refused(Reason.CONFLICT, "Granting duplicate read permission /a"));
        apply(new ChangeRole("r", reading("/a2"), null));
        assertThat(apply(new ChangeRole("r", null, reading("/z"))))
                .isEqualTo(refused(Reason.INVALID, "Role not updated. Use grant/revoke to update the role."));
        var both = new V2Permissions(List.of("/a2", "/b"), List.of());
        assertThat(apply(new ChangeRole("r", reading("/b"), reading("/a"))))
                .isEqualTo(new OfRole(new V2Role("r", both), false));
        assertThat(apply(new ChangeRole("x", null, null))).isEqualTo(refused(Reason.MISSING, "Role x does not exist."));
        assertThat(apply(new DeleteRole("r"))).isEqualTo(new Done());
        assertThat(apply(new DeleteRole("r"))).isEqualTo(refused(Reason.MISSING, "Role r doesn't exist."));
    }

    @Test
    void grantListsFromCreationAreReturnedUntilTheNextChange() {
        var role = new V2Role("r", reading("/a"), V2Permissions.NONE, null);
        assertThat(apply(new CreateRole(role))).isEqualTo(new OfRole(role, true));
        var changed = new OfRole(new V2Role("r", new V2Permissions(List.of("/a"), List.of())), false);
        assertThat(apply(new ChangeRole("r", null, reading("/b")))).isEqualTo(changed);
    }

    @Test
    void theIndexRisesAsInEtcd() {
        assertThat(store.apply(new PutUser("root", "#")).steps()).isEqualTo(5);
        assertThat(store.apply(new PutUser("ann", "#")).steps()).isEqualTo(1);
        assertThat(store.apply(new Enable()).steps()).isEqualTo(2);
        assertThat(store.apply(new Enable()).steps()).isZero();
    }

    @Test
    void storedAccountsAreReloaded() {
        apply(new PutUser("root", "#"));
        apply(new CreateUser("ann", "#", List.of("r")));
        apply(new CreateUser("gone", "#", null));
        apply(new CreateRole(new V2Role("r", new V2Permissions(null, List.of("/w/*")))));
        apply(new CreateRole(new V2Role("e", V2Permissions.NONE, null, V2Permissions.NONE)));
        apply(new CreateRole(new V2Role("f", V2Permissions.NONE, reading("/a"), reading("/b"))));
        apply(new Enable());
        apply(new DeleteUser("gone"));
        var again = new V2AuthStore(fakeStore);
        assertThat(again.view()).isEqualTo(store.view());
        assertThat(again.apply(new PutUser("bob", "#")).steps()).isEqualTo(1);
    }

    private V2AuthResult apply(V2AuthCommand command) {
        return store.apply(command).result();
    }

    private static Refused refused(Reason reason, String text) {
        return new Refused(reason, "auth: " + text);
    }

    private static V2Permissions reading(String pattern) {
        return new V2Permissions(List.of(pattern), null);
    }

    /** A table in memory. */
    private static final class FakeStore implements V2Store {
        private final TreeMap<Bytes, Bytes> table = new TreeMap<>();

        @Override
        public void forEach(BiConsumer<Bytes, Bytes> reader) {
            table.forEach(reader);
        }

        @Override
        public void put(Bytes key, Bytes value) {
            table.put(key, value);
        }

        @Override
        public void remove(Bytes key) {
            table.remove(key);
        }
    }
}
