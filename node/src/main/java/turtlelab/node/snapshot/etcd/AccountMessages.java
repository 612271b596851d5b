package turtlelab.node.snapshot.etcd;

import static turtlelab.api.Permission.Type.READ;
import static turtlelab.api.Permission.Type.READWRITE;
import static turtlelab.api.Permission.Type.WRITE;
import static turtlelab.node.snapshot.etcd.ProtoValue.bytes;
import static turtlelab.node.snapshot.etcd.ProtoValue.field;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.api.Role;
import turtlelab.api.User;
import turtlelab.api.UserAddOptions;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.state.auth.AuthUser;
import turtlelab.node.state.auth.Permission;
import turtlelab.node.state.mvcc.KeyRange;

/** A user and a role as etcd stores them. */
final class AccountMessages {

    private static final Pattern BCRYPT = Pattern.compile("\\$2[abxy]?\\$\\d\\d\\$[./A-Za-z0-9]{53}");

    private AccountMessages() {}

    static Bytes of(String name, AuthUser user) {
        return ProtoValue.encode(User.newBuilder()
                .setName(ByteString.copyFromUtf8(name))
                .setPassword(ByteString.copyFromUtf8(user.hash()))
                .addAllRoles(user.roles())
                .setOptions(
                        UserAddOptions.newBuilder().setNoPassword(user.hash().isEmpty())));
    }

    static Bytes of(String name, List<Permission> permissions) {
        var role = Role.newBuilder().setName(ByteString.copyFromUtf8(name));
        for (var it : permissions) {
            if (it.reads() || it.writes()) {
                role.addKeyPermissionBuilder()
                        .setPermType(it.writes() ? (it.reads() ? READWRITE : WRITE) : READ)
                        .setKey(field(it.range().key()))
                        .setRangeEnd(field(it.range().end()));
            }
        }
        return ProtoValue.encode(role);
    }

    /**
     * As in etcd, no password matches a value that is not a hash; such a user needs a certificate.
     */
    static AuthUser user(Bytes name, Bytes value, long since) throws IOException {
        var user = ProtoValue.parse(User.parser(), value, "a user");
        checkName(name, user.getName());
        var hash = user.getPassword().toStringUtf8();
        var hasPassword =
                !user.getOptions().getNoPassword() && BCRYPT.matcher(hash).matches();
        return new AuthUser(hasPassword ? hash : "", since, List.copyOf(user.getRolesList()));
    }

    static List<Permission> role(Bytes name, Bytes value) throws IOException {
        var role = ProtoValue.parse(Role.parser(), value, "a role");
        checkName(name, role.getName());
        return role.getKeyPermissionList().stream()
                .map(AccountMessages::permission)
                .toList();
    }

    private static Permission permission(turtlelab.api.Permission stored) {
        var type = stored.getPermType();
        return new Permission(
                new KeyRange(bytes(stored.getKey()), bytes(stored.getRangeEnd())),
                type == READ || type == READWRITE,
                type == WRITE || type == READWRITE);
    }

    /** Names are stored as strings, so two that are not valid UTF-8 could collide. */
    private static void checkName(Bytes name, ByteString stored) throws IOException {
        if (!bytes(stored).equals(name)) {
            throw new CorruptBoltException("the account " + name.utf8() + " is stored under a different name");
        }
        if (!Bytes.utf8(name.utf8()).equals(name)) {
            throw new IOException("the name of the account " + name.utf8() + " is not valid UTF-8: delete it in etcd");
        }
    }
}
