package turtlelab.features.tasks;

import java.util.UUID;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.common.client.Login;
import turtlelab.common.client.RemoteAccounts;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ScenarioLab;

/** Tasks that set up RBAC. */
public final class ManageUsers {
    private static final String ROOT = "root";

    private ManageUsers() {}

    public static Performable byAdding(String user, String password) {
        return LabOperation.task("{0} adds a user", lab -> addWithOwnRole(lab, user, password));
    }

    /** Grants {@code READ}, {@code WRITE} or {@code READWRITE} to the role of this user. */
    public static Performable byGranting(String user, String access, String prefix) {
        return LabOperation.task(
                "{0} grants a permission",
                lab -> lab.operator()
                        .update(it ->
                                it.accounts().grantPermission(user, RemoteAccounts.Access.valueOf(access), prefix)));
    }

    /** Adds root with a random password, which the operator and commands use from then on. */
    public static Performable byEnablingAuthentication() {
        return Task.where(
                "{0} enables authentication",
                (Actor operator) -> {
                    var lab = RunTheLab.as(operator).lab();
                    var password = UUID.randomUUID().toString();
                    addWithOwnRole(lab, ROOT, password);
                    lab.operator().updateOnce(it -> it.accounts().enableAuthentication());
                    lab.logInAs(ROOT, password);
                    UseTheApi.as(operator).logIn(new Login(ROOT, password));
                    awaitAppliedEverywhere(lab);
                });
    }

    /** A follower checks some requests against its own state, which may lag. */
    private static void awaitAppliedEverywhere(ScenarioLab lab) {
        lab.turtles().forEach(node -> lab.live().client(node).health());
    }

    private static void addWithOwnRole(ScenarioLab lab, String user, String password) {
        var cluster = lab.operator();
        cluster.updateOnce(it -> it.accounts().addUser(user, password));
        cluster.updateOnce(it -> it.accounts().addRole(user));
        cluster.updateOnce(it -> it.accounts().grantRole(user, user));
    }
}
