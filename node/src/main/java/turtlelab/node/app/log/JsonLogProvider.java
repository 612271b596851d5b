package turtlelab.node.app.log;

import java.util.stream.Stream;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** The logging backend of {@code --log-format=json}. */
public final class JsonLogProvider implements SLF4JServiceProvider {
    private static volatile Level ownLevel = Level.INFO;

    /** Selects this backend; must precede the first logger. Libraries log only warnings. */
    public static void select(String level) {
        ownLevel = Stream.of(Level.values())
                .filter(it -> it.name().equalsIgnoreCase(level))
                .findFirst()
                .orElse(Level.INFO);
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.setProperty("slf4j.provider", JsonLogProvider.class.getName());
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> new JsonLogger(name, name.startsWith("turtlelab.") ? ownLevel : Level.WARN);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}
}
