package turtlelab.node.app.compiler;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.work.Duty;

/**
 * Holds back Java's second compiler until the node has had real work. Counting what code does and
 * compiling it anew takes most of a small machine for a minute or two, and only pays afterwards;
 * most nodes of a lab never get that far.
 *
 * <p>Java does not count while that compiler's queue is longer than a limit. Below zero that is
 * always so, but the command line takes no such limit. What needs no counting it would still
 * optimize, so during the start nothing is hot enough for that.
 */
public final class Optimizer {
    /** Processor time: a start, with certificates, on a slow machine. */
    static final Duration START = Duration.ofSeconds(4);

    /** Processor time: a good minute of full load on two cores that three nodes share. */
    static final Duration REAL_WORK = Duration.ofSeconds(45);

    /** Java's flags for how long that compiler's queue may be. */
    static final List<String> LIMITS = List.of("Tier3DelayOn", "Tier3DelayOff");

    /** Those for how hot code must be. */
    static final List<String> THRESHOLDS =
            List.of("Tier4InvocationThreshold", "Tier4CompileThreshold", "Tier4BackEdgeThreshold");

    /** With more of them the compilers have processors of their own. */
    private static final int FEW_PROCESSORS = 4;

    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final long ALWAYS = -1;
    private static final long NEVER = Integer.MAX_VALUE;

    private final List<Held> held = new ArrayList<>();

    /** A flag that gets its usual value back after so much work. */
    private record Held(JavaFlags.Flag flag, long usual, Duration until) {}

    /** Holds it back by these flags. */
    Optimizer(List<JavaFlags.Flag> limits, List<JavaFlags.Flag> thresholds) {
        limits.forEach(it -> hold(it, ALWAYS, REAL_WORK));
        thresholds.forEach(it -> hold(it, NEVER, START));
    }

    private void hold(JavaFlags.Flag flag, long value, Duration until) {
        held.add(new Held(flag, flag.get(), until));
        flag.set(value);
    }

    /** For this process, where it pays. Where it cannot be done, only speed suffers. */
    public static void holdBack(Map<String, String> environment) {
        if (!pays(environment, Runtime.getRuntime().availableProcessors())) {
            return;
        }
        var limits = JavaFlags.named(LIMITS);
        if (!limits.isEmpty()) {
            var optimizer = new Optimizer(limits, JavaFlags.named(THRESHOLDS));
            var _ = Duty.start("optimizer", optimizer::await);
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

    /** Lets it go as far as this work warrants, and says whether it is free now. */
    boolean letsGo(Duration worked) {
        for (var each : List.copyOf(held)) {
            if (worked.compareTo(each.until()) >= 0) {
                each.flag().set(each.usual());
                held.remove(each);
            }
        }
        return held.isEmpty();
    }
}
