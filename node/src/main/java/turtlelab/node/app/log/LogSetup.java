package turtlelab.node.app.log;

import java.util.Locale;
import org.slf4j.event.Level;
import org.slf4j.spi.SLF4JServiceProvider;

/** The format and the level of the process's log. Libraries log only warnings. */
public final class LogSetup {

    /** The system property that overrides {@code --log-level}. */
    private static final String LEVEL_PROPERTY = "org.slf4j.simpleLogger.log.turtlelab";

    private static volatile Level ownLevel = Level.INFO;

    private LogSetup() {}

    /**
     * Selects the backend; must precede the first logger.
     *
     * @param isAdjustable whether {@link #changeLevel} may follow
     */
    public static void configure(String level, boolean isJson, boolean isAdjustable) {
        changeLevel(System.getProperty(LEVEL_PROPERTY, level));
        System.getProperties().putIfAbsent(LEVEL_PROPERTY, ownLevel.name());
        if (isJson) {
            select(JsonLogProvider.class);
        } else if (isAdjustable) {
            select(AdjustableLogProvider.class);
        }
    }

    /** Sets the level of our own loggers, by etcd's name for it. */
    public static void changeLevel(String level) {
        ownLevel = switch (level.toLowerCase(Locale.ROOT)) {
            case "trace" -> Level.TRACE;
            case "debug" -> Level.DEBUG;
            case "warn" -> Level.WARN;
            case "error", "panic", "fatal" -> Level.ERROR;
            default -> Level.INFO;
        };
    }

    /** The lowest level that the logger of this name prints. */
    static Level thresholdOf(String name) {
        return name.startsWith("turtlelab.") ? ownLevel : Level.WARN;
    }

    private static void select(Class<? extends SLF4JServiceProvider> provider) {
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.setProperty("slf4j.provider", provider.getName());
    }
}
