package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.state.auth.AuthUser;
import turtlelab.node.state.auth.Permission;
import turtlelab.node.state.mvcc.KeyRange;

/** A user and a role as etcd stores them. */
final class AccountMessages {
    private static final int NAME = 1;
    private static final int PASSWORD = 2;
    private static final int ROLES = 3;
    private static final int OPTIONS = 4;
    private static final int NO_PASSWORD = 1;

    private static final int PERMISSIONS = 2;
    private static final int TYPE = 1;
    private static final int KEY = 2;
    private static final int END = 3;

    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int BOTH = 2;

    private static final Pattern BCRYPT =
            Pattern.compile("\\$2[abxy]?\\$\\d\\d\\$[./A-Za-z0-9]{53}");

    private AccountMessages() {}

    static Bytes of(String name, AuthUser user) throws IOException {
        var options = new ProtoRecord().with(NO_PASSWORD, user.hash().isEmpty() ? 1 : 0);
        return new ProtoRecord()
                .with(NAME, Bytes.utf8(name))
                .with(PASSWORD, Bytes.utf8(user.hash()))
                .withEach(ROLES, user.roles().stream().map(Bytes::utf8).toList())
                .withEach(OPTIONS, List.of(options.encoded()))
                .encoded();
    }

    static Bytes of(String name, List<Permission> role) throws IOException {
        var permissions = new ArrayList<Bytes>();
        for (var it : role) {
            if (it.reads() || it.writes()) {
                var type =
                        new ProtoRecord()
                                .with(TYPE, it.writes() ? (it.reads() ? BOTH : WRITE) : READ);
                permissions.add(
                        type.with(KEY, it.range().key()).with(END, it.range().end()).encoded());
            }
        }
        return new ProtoRecord()
                .with(NAME, Bytes.utf8(name))
                .withEach(PERMISSIONS, permissions)
                .encoded();
    }

    /**
     * As in etcd, no password matches a value that is not a hash; such a user needs a certificate.
     */
    static AuthUser user(Bytes name, Bytes value, long since) throws IOException {
        var user = named(name, ProtoRecord.read(value, "a user"));
        var hash = user.bytes(PASSWORD).utf8();
        var hasPassword =
                ProtoRecord.read(user.bytes(OPTIONS), "a user").number(NO_PASSWORD) == 0
                        && BCRYPT.matcher(hash).matches();
        return new AuthUser(
                hasPassword ? hash : "",
                since,
                user.each(ROLES).stream().map(Bytes::utf8).toList());
    }

    static List<Permission> role(Bytes name, Bytes value) throws IOException {
        var role = new ArrayList<Permission>();
        for (var each : named(name, ProtoRecord.read(value, "a role")).each(PERMISSIONS)) {
            var it = ProtoRecord.read(each, "a permission");
            var type = it.number(TYPE);
            var range = new KeyRange(it.bytes(KEY), it.bytes(END));
            role.add(
                    new Permission(
                            range, type == READ || type == BOTH, type == WRITE || type == BOTH));
        }
        return role;
    }

    /** Names are stored as strings, so two that are not valid UTF-8 could collide. */
    private static ProtoRecord named(Bytes name, ProtoRecord account) throws IOException {
        if (!account.bytes(NAME).equals(name)) {
            throw new CorruptBoltException(
                    "the account " + name.utf8() + " is stored under a different name");
        }
        if (!Bytes.utf8(name.utf8()).equals(name)) {
            throw new IOException(
                    "the name of the account "
                            + name.utf8()
                            + " is not valid UTF-8: delete it in etcd");
        }
        return account;
    }
}
