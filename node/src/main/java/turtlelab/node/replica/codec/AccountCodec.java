package turtlelab.node.replica.codec;

import java.util.List;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.Permission;

/** The log encoding of v3 auth changes and of a request's authenticated user. */
final class AccountCodec {
    private static final List<AuthInfo.Method> METHODS = List.of(
            AuthInfo.Method.NONE,
            AuthInfo.Method.BAD_TOKEN,
            AuthInfo.Method.CERTIFICATE,
            AuthInfo.Method.LOGIN,
            AuthInfo.Method.JWT,
            AuthInfo.Method.NODE);

    private AccountCodec() {}

    static void write(FieldWriter out, AuthInfo authInfo) {
        out.tag(METHODS.indexOf(authInfo.method())).text(authInfo.name()).number(authInfo.revision());
    }

    static void write(FieldWriter out, AccountChange change) {
        switch (change) {
            case AccountChange.Enable() -> out.tag(0);
            case AccountChange.Disable() -> out.tag(1);
            case AccountChange.AddUser(var user, var hash) ->
                out.tag(2).text(user).text(hash);
            case AccountChange.DeleteUser(var user) -> out.tag(3).text(user);
            case AccountChange.SetPassword(var user, var hash) ->
                out.tag(4).text(user).text(hash);
            case AccountChange.GrantRole(var user, var role) ->
                out.tag(5).text(user).text(role);
            case AccountChange.RevokeRole(var user, var role) ->
                out.tag(6).text(user).text(role);
            case AccountChange.AddRole(var role) -> out.tag(7).text(role);
            case AccountChange.DeleteRole(var role) -> out.tag(8).text(role);

            case AccountChange.GrantPermission(var role, Permission(var range, var reads, var writes)) ->
                OperationCodec.write(out.tag(9).text(role), range).flag(reads).flag(writes);
            case AccountChange.RevokePermission(var role, var range) ->
                OperationCodec.write(out.tag(10).text(role), range);
        }
    }

    static AuthInfo authInfo(FieldReader in) throws MalformedCommandException {
        return new AuthInfo(METHODS.get(in.choice(METHODS.size())), in.text(), in.number());
    }

    static AccountChange change(FieldReader in) throws MalformedCommandException {
        var kind = in.tag();
        return switch (kind) {
            case 0 -> new AccountChange.Enable();
            case 1 -> new AccountChange.Disable();
            case 2 -> new AccountChange.AddUser(in.text(), in.text());
            case 3 -> new AccountChange.DeleteUser(in.text());
            case 4 -> new AccountChange.SetPassword(in.text(), in.text());
            case 5 -> new AccountChange.GrantRole(in.text(), in.text());
            case 6 -> new AccountChange.RevokeRole(in.text(), in.text());
            case 7 -> new AccountChange.AddRole(in.text());
            case 8 -> new AccountChange.DeleteRole(in.text());

            case 9 ->
                new AccountChange.GrantPermission(
                        in.text(), new Permission(OperationCodec.range(in), in.flag(), in.flag()));
            case 10 -> new AccountChange.RevokePermission(in.text(), OperationCodec.range(in));
            default -> throw new MalformedCommandException("change of accounts " + kind);
        };
    }
}
