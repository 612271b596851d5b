package turtlelab.features.stage;

import java.util.concurrent.ForkJoinPool;
import java.util.function.Predicate;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfiguration;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfigurationStrategy;

/**
 * A JUnit strategy that runs at most one feature per lab slot. JUnit's own pools start another feature whenever one blocks; features would then alternate on a slot and remove each other's labs.
 */
public final class FixedParallelism implements ParallelExecutionConfigurationStrategy {

    @Override
    public ParallelExecutionConfiguration createConfiguration(ConfigurationParameters unused) {
        return new FixedPool(SlotConfig.slotCount());
    }

    private record FixedPool(int threads) implements ParallelExecutionConfiguration {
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

        /**
 * Lets a thread block without a compensating thread.
 */
        @Override
        public Predicate<ForkJoinPool> getSaturatePredicate() {
            return _ -> true;
        }
    }
}
