package turtlelab.features.stage;

import java.util.concurrent.ForkJoinPool;
import java.util.function.Predicate;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfiguration;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfigurationStrategy;

/**
 * Lets Cucumber play as many features at once as there are stages, and no more. JUnit's own pools
 * begin another feature whenever one waits for an answer. Features would then take turns on a
 * stage, and each would take down the lab that the other needs again.
 */
public final class Playbill implements ParallelExecutionConfigurationStrategy {

    @Override
    public ParallelExecutionConfiguration createConfiguration(ConfigurationParameters unused) {
        return new Exactly(Script.stages());
    }

    private record Exactly(int threads) implements ParallelExecutionConfiguration {
        private static final int IDLE_SECONDS = 30;

        @Override
        public int getParallelism() {
            return threads;
        }

        @Override
        public int getCorePoolSize() {
            return threads;
        }

        @Override
        public int getMaxPoolSize() {
            return threads;
        }

        @Override
        public int getMinimumRunnable() {
            return threads;
        }

        @Override
        public int getKeepAliveSeconds() {
            return IDLE_SECONDS;
        }

        /** A thread may wait though no other can take its place. */
        @Override
        public Predicate<ForkJoinPool> getSaturatePredicate() {
            return _ -> true;
        }
    }
}
