package turtlelab.node.app.log;

import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.simple.SimpleLogger;
import org.slf4j.simple.SimpleLoggerFactory;
import org.slf4j.simple.SimpleServiceProvider;

/** The text backend of a node that its lab can reset. A plain {@link SimpleLogger} keeps its first level for ever. */
public final class AdjustableLogProvider extends SimpleServiceProvider {

    private final ILoggerFactory factory = new SimpleLoggerFactory() {
        @Override
        protected Logger createLogger(String name) {
            return new AdjustableLogger(name);
        }
    };

    @Override
    public ILoggerFactory getLoggerFactory() {
        return factory;
    }

    private static final class AdjustableLogger extends SimpleLogger {
        private static final long serialVersionUID = 1;

        AdjustableLogger(String name) {
            super(name);
        }

        @Override
        protected boolean isLevelEnabled(int level) {
            return level >= LogSetup.thresholdOf(name).toInt();
        }
    }
}
