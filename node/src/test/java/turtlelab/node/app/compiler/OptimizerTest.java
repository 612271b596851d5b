package turtlelab.node.app.compiler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** On the Java that runs the test, which tells its flags by another way than they are set. */
class OptimizerTest {

    private static final List<String> NAMES = List.of("Tier3DelayOn", "Tier3DelayOff");

    private static List<String> asJavaTellsThem() {
        var java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return NAMES.stream().map(it -> java.getVMOption(it).getValue()).toList();
    }

    @Test
    void itIsHeldBackUntilThereWasRealWorkAndThenAllIsAsBefore() {
        var flags = JavaFlags.named(NAMES);
        assumeTrue(Runtime.version().feature() == 25, "only Java 25 is known");
        var before = asJavaTellsThem();

        var optimizer = new Optimizer(flags);
        assertThat(optimizer.letsGo(Optimizer.REAL_WORK.minusSeconds(1))).isFalse();
        assertThat(asJavaTellsThem()).containsExactly("-1", "-1");

        assertThat(optimizer.letsGo(Optimizer.REAL_WORK)).isTrue();
        assertThat(asJavaTellsThem()).isEqualTo(before);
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
