package turtlelab.node.replica.wire;

import java.util.List;
import turtlelab.node.state.auth.AccountChange;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Permission;

/**
 * The log encoding of v3 auth changes and of a request's authenticated user.
 */
final class AccountCodec {
    private static final List<Asker.Proof> PROOFS =
            List.of(
                    Asker.Proof.NONE,
                    Asker.Proof.BAD_TOKEN,
                    Asker.Proof.CERTIFICATE,
                    Asker.Proof.LOGIN,
                    Asker.Proof.JWT,
                    Asker.Proof.NODE);

    private AccountCodec() {}

    static void write(FieldWriter out, Asker asker) {
        out.tag(PROOFS.indexOf(asker.proof())).text(asker.name()).number(asker.revision());
    }

    static void write(FieldWriter out, AccountChange change) {
        switch (change) {
            case AccountChange.Enable() -> out.tag(0);
            case AccountChange.Disable() -> out.tag(1);
            case AccountChange.AddUser(var user, var hash) -> out.tag(2).text(user).text(hash);
            case AccountChange.DeleteUser(var user) -> out.tag(3).text(user);
            case AccountChange.SetPassword(var user, var hash) -> out.tag(4).text(user).text(hash);
            case AccountChange.GrantRole(var user, var role) -> out.tag(5).text(user).text(role);
            case AccountChange.RevokeRole(var user, var role) -> out.tag(6).text(user).text(role);
            case AccountChange.AddRole(var role) -> out.tag(7).text(role);
            case AccountChange.DeleteRole(var role) -> out.tag(8).text(role);

            case AccountChange.Permit(var role, Permission(var range, var reads, var writes)) ->
                    OperationCodec.write(out.tag(9).text(role), range).flag(reads).flag(writes);
            case AccountChange.Forbid(var role, var range) ->
                    OperationCodec.write(out.tag(10).text(role), range);
        }
    }

    static Asker asker(FieldReader in) throws MalformedCommand {
        return new Asker(PROOFS.get(in.choice(PROOFS.size())), in.text(), in.number());
    }

    static AccountChange change(FieldReader in) throws MalformedCommand {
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
                    new AccountChange.Permit(
                            in.text(),
                            new Permission(OperationCodec.range(in), in.flag(), in.flag()));
            case 10 -> new AccountChange.Forbid(in.text(), OperationCodec.range(in));
            default -> throw new MalformedCommand("change of accounts " + kind);
        };
    }
}
