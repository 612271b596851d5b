package turtlelab.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InterruptRuleTest {
    private static final String MAIN = "node/src/main/java/turtlelab/node/";

    @Test
    void interruptingAnotherThreadIsReported() {
        assertThat(InterruptRule.check(main("\nthread.interrupt();")))
                .hasToString("[" + MAIN + "A.java:2: interrupts a thread that may read the store]");
        assertThat(InterruptRule.check(main("threads.forEach(Thread::interrupt);")))
                .hasSize(1);
        assertThat(InterruptRule.check(main("pool\n        .shutdownNow();"))).hasSize(1);
        assertThat(InterruptRule.check(main("task.cancel(true);"))).hasSize(1);
    }

    @Test
    void restoringTheInterruptFlagOrStoppingGracefullyIsAllowed() {
        assertThat(InterruptRule.check(main("Thread.currentThread().interrupt();")))
                .isEmpty();
        assertThat(InterruptRule.check(main("pool.shutdown(); // no shutdownNow()")))
                .isEmpty();
        assertThat(InterruptRule.check(main("if (Thread.interrupted()) {}"))).isEmpty();
    }

    @Test
    void anExemptionCoversOnlyOneInterrupt() {
        var path = MAIN + "http/gateway/StreamRequestReader.java";
        assertThat(InterruptRule.check(new SourceFile(path, "reader.interrupt();")))
                .isEmpty();
        assertThat(InterruptRule.check(new SourceFile(path, "a.interrupt(); b.interrupt();")))
                .hasSize(2);
    }

    @Test
    void otherProgramsMayEndTheirThreadsAsTheyLike() {
        var tool = new SourceFile("labctl/src/main/java/turtlelab/labctl/A.java", "t.interrupt();");
        assertThat(InterruptRule.check(tool)).isEmpty();
    }

    private static SourceFile main(String text) {
        return new SourceFile(MAIN + "A.java", text);
    }
}
