package turtlelab.classroom.incident.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.incident.RepairVerdict;
import turtlelab.classroom.incident.ShopOrder;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.labctl.fixture.FakeLabFixture;

class RepairProbeTest extends FakeLabFixture {
    @BeforeEach
    void serveKeys() {
        driver.servesKeys = true;
    }

    private RepairVerdict probe() throws InterruptedException {
        return new RepairProbe(lab, new OrderLog(folder)).probe(Optional::empty);
    }

    @Test
    void aHealthyClusterPassesUntilItLacksAnAcknowledgedOrder() throws Exception {
        up(3);
        var orders = new OrderLog(folder);
        assertThat(orders.placeOrder("turtle1", new ShopStore(lab.client(node(1)))))
                .isTrue();
        assertThat(probe().isPassed()).isTrue();

        Files.writeString(orders.file(), new ShopOrder(2, 0, "turtle1", 5).line() + "\n", StandardOpenOption.APPEND);
        assertThat(probe().lost()).extracting(ShopOrder::number).containsExactly(2);
    }

    @Test
    void aLearnerIsNoThirdVoter() throws Exception {
        up(3);
        driver.cluster().demote("turtle3");

        assertThat(probe().explain("")).contains("three voters");
    }

    @Test
    void aStoppedMemberAndALostMajorityAreToldApart() throws Exception {
        up(3);
        kill(3);
        assertThat(probe().explain("")).contains("not every member is healthy");
        kill(2);
        assertThat(probe()).isEqualTo(RepairVerdict.NO_WRITES);
    }
}
