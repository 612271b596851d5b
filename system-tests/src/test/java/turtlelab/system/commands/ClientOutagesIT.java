package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.Login;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.tls.Tls;
import turtlelab.junit.TurtleCluster;
import turtlelab.labctl.client.NodeClient;

/** The client outages through the JUnit extension, and so through {@code labctl fault add}, on gateway clients. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClientOutagesIT {
    static {
        System.setProperty(
                "turtlelab.labctl", BuiltPrograms.program("labctl/bin/labctl").toString());
    }

    @RegisterExtension
    static final TurtleCluster CLUSTER = TurtleCluster.of(1, "--engine=" + System.getProperty("lab.engine", "turtled"));

    private static GatewayCluster connect(String client) {
        return new GatewayCluster(List.of(CLUSTER.endpoints(client).getFirst().toString()), TestTimeouts.ofSeconds(120))
                .atMostOnce();
    }

    private static AllKeysWatch watch(GatewayCluster client) throws Exception {
        var watch = new AllKeysWatch(client, 0);
        assertThat(watch.next()).isEmpty();
        return watch;
    }

    @Test
    void aBrokenWatchLosesItsEventsAndCannotResumeAfterTheCompaction() throws Exception {
        var app = connect("watcher");
        long seen = app.keys().put("k", "v", 0);
        try (var watch = watch(app)) {
            CLUSTER.inject("compact-watches watcher --change-keys Config/");

            assertThat(watch.next()).map(AllKeysWatch.Change::key).containsExactly("Config/outage-0");
            assertThatThrownBy(watch::next).isInstanceOf(IOException.class);
        }
        assertThat(app.keys().under("Config/"))
                .map(RemoteKeySpace.Item::value)
                .containsExactly("outage-1-updated", "outage-2-created", "outage-3-updated");
        assertThatThrownBy(() -> app.keys().read(RangeQuery.of("k").at(seen + 1)))
                .hasMessageContaining("compacted");
    }

    @Test
    void aClientThatDiscoversTheMembersIsGivenItsOwnEndpoints() throws Exception {
        var own = CLUSTER.endpoints("explorer").getFirst().toString();

        assertThat(connect("explorer").members().getFirst().clientUrls()).containsExactly(own);
    }

    @Test
    void aSilentConnectionHoldsItsEventsBackWhileANewOneWorks() throws Exception {
        var app = connect("quiet");
        try (var old = watch(app);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CLUSTER.inject("silence quiet --change-keys quiet/");
            assertThat(old.next()).map(AllKeysWatch.Change::key).containsExactly("quiet/outage-0");
            var held = threads.submit(old::next);

            watch(app).close();
            assertThat(held).isNotDone();
            CLUSTER.heal();
            assertThat(held.get().getFirst().value()).as("the deletion").isEmpty();
        }
    }

    @Test
    void aWriteWhoseResponseIsLostHasBeenApplied() throws Exception {
        var app = new NodeClient(connect("writer").config());
        var sent = new AtomicInteger();
        var outage = CompletableFuture.runAsync(() -> CLUSTER.inject("lose-response writer"));

        eventually(
                "a put fails",
                () -> app.put("n", "" + sent.incrementAndGet()).toOptional().isEmpty());
        outage.join();

        assertThat(app.gateway().keys().get("n").orElseThrow().version()).isEqualTo(sent.get());
    }

    @Test
    void anOutageThatCannotHappenSaysWhyAndLeavesNoFault() throws Exception {
        var app = connect("holder");
        app.keys().grant(3600);

        assertThatThrownBy(() -> CLUSTER.inject("expire-leases holder")).hasMessageContaining("has a TTL of 3600 s");
        assertThatThrownBy(() -> CLUSTER.inject("isolate-member holder")).hasMessageContaining("at least 3 nodes");
        assertThatThrownBy(() -> CLUSTER.inject("silence turtle1")).hasMessageContaining("takes a client");
        assertThat(app.keys().leases()).hasSize(1);
    }

    @Tag(LongTags.EXTENDED)
    @ParameterizedTest
    @CsvSource({
        "expire-leases, it has no lease",
        "break-watches, no key that it watches (*) has changed",
        "lose-response, it has not written"
    })
    void anOutageFailsIfItsClientNeverMeetsIt(String outage, String reason) throws Exception {
        try (var _ = watch(connect("idle"))) {
            assertThatThrownBy(() -> CLUSTER.inject(outage + " idle")).hasMessageContaining(reason);
        }
    }

    /** Runs last, since it leaves authentication on. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aTokenIsRefusedWhileItsPasswordStillWorks() throws Exception {
        var anonymous = connect("admin");
        var accounts = anonymous.accounts();
        accounts.addRole("root");
        for (var user : List.of("root", "ada")) {
            accounts.addUser(user, "secret");
            accounts.grantRole(user, "root");
        }
        accounts.enableAuthentication();
        CLUSTER.useRootPassword("secret");
        var login = new Login("ada", "secret");
        var app = new GatewayCluster(connect("user").config().with(ClientCredentials.of(Tls.NONE, Optional.of(login))));
        app.keys().put("k", "v", 0);
        var token = login.token();

        var outage = CompletableFuture.runAsync(() -> CLUSTER.inject("invalidate-token user"));
        eventually("the outage is over", () -> app.keys().get("k").isPresent() && outage.isDone());
        outage.join();

        assertThat(login.token()).isNotEmpty().isNotEqualTo(token);
        assertThatThrownBy(() -> anonymous.keys().get("k")).hasMessageContaining("user name is empty");
    }
}
