package turtlelab.node.app.compiler;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.work.Duty;

/**
 * Holds back Java's second compiler until the node has had real work. Counting what code does and
 * compiling it anew takes most of a small machine for a minute or two, and only pays afterwards;
 * most nodes of a lab never get that far.
 *
 * <p>Java neither counts nor optimizes while that compiler's queue is longer than a limit. Below
 * zero that is always so, but the command line takes no such limit.
 */
public final class Optimizer {
    /** Processor time: a good minute of full load on two cores that three nodes share. */
    static final Duration REAL_WORK = Duration.ofSeconds(45);

    /** With more of them the compilers have processors of their own. */
    private static final int FEW_PROCESSORS = 4;

    private static final List<String> LIMITS = List.of("Tier3DelayOn", "Tier3DelayOff");
    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final long ALWAYS = -1;

    private final List<JavaFlags.Flag> limits;
    private final List<Long> usual;

    /** Holds it back by these flags. */
    Optimizer(List<JavaFlags.Flag> limits) {
        this.limits = limits;
        this.usual = limits.stream().map(JavaFlags.Flag::get).toList();
        limits.forEach(it -> it.set(ALWAYS));
    }

    /** For this process, where it pays. Where it cannot be done, only speed suffers. */
    public static void holdBack(Map<String, String> environment) {
        if (!pays(environment, Runtime.getRuntime().availableProcessors())) {
            return;
        }
        var limits = JavaFlags.named(LIMITS);
        if (!limits.isEmpty()) {
            var _ = Duty.start("optimizer", new Optimizer(limits)::await);
        }
    }

    /** A brief node has no such compiler, and an eager one wants it from the start. */
    static boolean pays(Map<String, String> environment, int processors) {
        return processors <= FEW_PROCESSORS
                && environment.getOrDefault("TURTLED_BRIEF", "").isEmpty()
                && environment.getOrDefault("TURTLED_EAGER", "").isEmpty();
    }

    private void await(Duty duty) throws InterruptedException {
        while (duty.rest(LOOK)) {
            if (letsGo(ProcessHandle.current().info().totalCpuDuration().orElse(REAL_WORK))) {
                LoggerFactory.getLogger(Optimizer.class)
                        .info("Java optimizes this node now: slower for a minute, then faster");
                return;
            }
        }
    }

    /** Lets it go if this is enough work, and says whether it has. */
    boolean letsGo(Duration worked) {
        if (worked.compareTo(REAL_WORK) < 0) {
            return false;
        }
        for (int i = 0; i < limits.size(); i++) {
            limits.get(i).set(usual.get(i));
        }
        return true;
    }
}
