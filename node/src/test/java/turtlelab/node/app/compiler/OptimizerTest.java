package turtlelab.node.app.compiler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.node.app.compiler.Optimizer.LIMITS;
import static turtlelab.node.app.compiler.Optimizer.THRESHOLDS;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** On the Java that runs the test, which tells its flags by another way than they are set. */
class OptimizerTest {

    private static List<String> asJavaTells(List<String> names) {
        var java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return names.stream().map(it -> java.getVMOption(it).getValue()).toList();
    }

    @Test
    void itRestsDuringTheStartAndIsHeldBackUntilThereWasRealWork() {
        assumeTrue(Runtime.version().feature() == 25, "only Java 25 is known");
        var limits = asJavaTells(LIMITS);
        var thresholds = asJavaTells(THRESHOLDS);

        var optimizer = new Optimizer(JavaFlags.named(LIMITS), JavaFlags.named(THRESHOLDS));
        assertThat(optimizer.letsGo(Optimizer.START.minusSeconds(1))).isFalse();
        assertThat(asJavaTells(THRESHOLDS)).containsOnly(String.valueOf(Integer.MAX_VALUE));

        assertThat(optimizer.letsGo(Optimizer.REAL_WORK.minusSeconds(1))).isFalse();
        assertThat(asJavaTells(THRESHOLDS)).isEqualTo(thresholds);
        assertThat(asJavaTells(LIMITS)).containsExactly("-1", "-1");

        assertThat(optimizer.letsGo(Optimizer.REAL_WORK)).isTrue();
        assertThat(asJavaTells(LIMITS)).isEqualTo(limits);
    }

    @Test
    void withOneFlagMissingNoneIsTouched() {
        assertThat(JavaFlags.named(List.of("Tier3DelayOn", "Tier3Delay"))).isEmpty();
    }

    @Test
    void itIsHeldBackOnlyOnSmallMachinesAndWhenNobodyWishesOtherwise() {
        assertThat(Optimizer.pays(Map.of(), 4)).isTrue();
        assertThat(Optimizer.pays(Map.of(), 5)).isFalse();
        assertThat(Optimizer.pays(Map.of("TURTLED_EAGER", "yes"), 2)).isFalse();
        assertThat(Optimizer.pays(Map.of("TURTLED_BRIEF", "yes"), 2)).isFalse();
    }
}
