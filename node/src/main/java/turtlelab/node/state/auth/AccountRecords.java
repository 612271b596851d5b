package turtlelab.node.state.auth;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;

/** The table encoding of accounts: eight-byte numbers, one-byte flags and length-prefixed bytes. */
final class AccountRecords {
    private AccountRecords() {}

    static Bytes of(Accounts.Header header) {
        return joined(Stream.of(flag(header.enabled()), number(header.revision()), number(header.disabledAt())));
    }

    static Bytes of(AuthUser user) {
        var texts = Stream.concat(Stream.of(user.hash()), user.roles().stream());
        return joined(Stream.concat(Stream.of(number(user.since())), texts.map(it -> lengthPrefixed(Bytes.utf8(it)))));
    }

    static Bytes of(List<Permission> role) {
        return joined(role.stream().flatMap(AccountRecords::parts));
    }

    private static Stream<byte[]> parts(Permission it) {
        return Stream.of(
                lengthPrefixed(it.range().key()),
                lengthPrefixed(it.range().end()),
                flag(it.reads()),
                flag(it.writes()));
    }

    static Accounts.Header header(ByteBuffer in) {
        return new Accounts.Header(in.get() != 0, in.getLong(), in.getLong());
    }

    static AuthUser user(ByteBuffer in) {
        long since = in.getLong();
        var hash = bytes(in).utf8();
        var roles = new ArrayList<String>();
        while (in.hasRemaining()) {
            roles.add(bytes(in).utf8());
        }
        return new AuthUser(hash, since, roles);
    }

    static List<Permission> role(ByteBuffer in) {
        var all = new ArrayList<Permission>();
        while (in.hasRemaining()) {
            all.add(new Permission(new KeyRange(bytes(in), bytes(in)), in.get() != 0, in.get() != 0));
        }
        return List.copyOf(all);
    }

    private static Bytes bytes(ByteBuffer in) {
        var raw = new byte[Objects.checkIndex(in.getInt(), in.remaining() + 1)];
        in.get(raw);
        return Bytes.wrap(raw);
    }

    private static byte[] flag(boolean on) {
        return new byte[] {(byte) (on ? 1 : 0)};
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static byte[] lengthPrefixed(Bytes bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes.length())
                .putInt(bytes.length())
                .put(bytes.raw())
                .array();
    }

    private static Bytes joined(Stream<byte[]> parts) {
        var out = new ByteArrayOutputStream();
        parts.forEachOrdered(out::writeBytes);
        return Bytes.wrap(out.toByteArray());
    }
}
