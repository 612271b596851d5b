package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.FakeLabFixture;

class ManualMembershipTest extends FakeLabFixture {

    @Test
    void theStepsAddAndRemoveAMember() throws Exception {
        up(1);
        var second = provider.node(node(2));
        assertRefused(second.member()::join, "add it first");
        second.member().add(true);
        assertFails(second.member()::promote, "did not catch up", "has not started");
        second.member().join();
        second.member().promote();
        assertFlawless(2);

        second.member().remove();
        second.delete();
        assertFlawless(1);
    }

    @Test
    void theRefusalsOfTheClusterReachTheUser() throws Exception {
        up(3);
        provider.node(node(4)).member().add(true);
        assertRefused(() -> provider.node(node(5)).member().add(true), "too many learner members");
        kill(3);
        assertRefused(() -> provider.node(node(5)).member().add(false), "unhealthy cluster");
        assertRefused(provider.node(node(2)).member()::remove, "unhealthy cluster");
    }

    @Test
    void aStartAfterEtcdsReplacementProcedureJoinsTheCluster() throws Exception {
        up(3);
        var second = provider.node(node(2));
        second.disk().erase();
        assertFails(() -> provider.start(nodes(2)), "already been bootstrapped", "labctl replace turtle2");
        second.member().remove();
        second.member().add(false);
        provider.start(nodes(2));

        assertThat(output()).contains("joins with initial-cluster-state=existing");
        assertThat(lab.conf(node(2)).get("ETCD_INITIAL_CLUSTER").orElseThrow())
                .matches("turtle1=.*,turtle2=.*,turtle3=.*");
        assertThat(lab.settings(node(2)).readEdits()).isEmpty();
        assertFlawless(3);
    }

    @Test
    void aNodeDoesNotJoinInThePlaceOfAnother() throws Exception {
        up(3);
        provider.node(node(4)).member().add(true);
        provider.node(node(2)).disk().erase();
        assertFails(() -> provider.start(nodes(2)), "already been bootstrapped");
    }
}
