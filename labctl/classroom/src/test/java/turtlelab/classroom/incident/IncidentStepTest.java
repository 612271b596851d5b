package turtlelab.classroom.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncidentStepTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "restart",
                "--lab=/tmp/x replace turtle3",
                "remove turtle3",
                "config turtle1 --reset",
                "ctl user add root",
                "ctl role add root",
                "ctl user grant-role root root",
                "ctl auth enable",
                "fault heal delay turtle1",
                "certs renew",
                "ctl --endpoints http://a:2379 put get 1",
                "ctl member remove 12ab",
                "ctl alarm disarm",
                "exec turtle1 -- etcdctl defrag"
            })
    void aChangeIsAStep(String line) {
        assertThat(IncidentFixtures.step(0, line).changes()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "fault list",
                "certs show",
                "what-if kill turtle1",
                "ctl get put",
                "config turtle1",
                "ctl user list",
                "ctl put a b --no-such-flag",
                "ctl member list",
                "ctl alarm list",
                "replace --help",
                "join --dry-run",
                "exec turtle1 -- ls"
            })
    void aReadOnlyCommandIsNoStep(String line) {
        assertThat(IncidentFixtures.step(0, line).changes()).isFalse();
    }

    @Test
    void whatIsRefusedIsNoStepButWhatFailsHalfWayIs() {
        assertThat(new IncidentStep(0, List.of("replace", "turtle1"), 2).changes())
                .isFalse();
        assertThat(new IncidentStep(0, List.of("replace", "turtle1"), 4).changes())
                .isTrue();
    }

    @Test
    void forceIsKnownAsAFlagAndAsASettingButNotAsAKey() {
        assertThat(IncidentFixtures.step(0, "fault add kill all --force").forces())
                .isTrue();
        assertThat(IncidentFixtures.step(0, "ctl member add n4 --force").forces())
                .isTrue();
        assertThat(IncidentFixtures.step(0, "restart --set turtle1:force-new-cluster=true")
                        .forces())
                .isTrue();
        assertThat(IncidentFixtures.step(0, "ctl put force 1").forces()).isFalse();
    }

    @Test
    void aCommandThatTheClientHasRejectedIsNoStep() {
        assertThat(new IncidentStep(0, List.of("ctl", "move-leader", "turtle1"), 128).changes())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "member add", "alarm disarm", "auth enable"})
    void aRequestOfAnotherClientIsAStep(String verb) {
        assertThat(IncidentStep.served(0, verb, "turtle1").changes()).isTrue();
    }
}
