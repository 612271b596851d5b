package turtlelab.node.app.log;

import com.google.common.base.Throwables;
import java.util.LinkedHashMap;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import turtlelab.common.base.Json;
import turtlelab.node.base.TimeSource;

/** A logger that writes one JSON object per line to stderr, with etcd's field names. */
final class JsonLogger extends LegacyAbstractLogger {
    private final Level threshold;

    JsonLogger(String name, Level threshold) {
        this.name = name;
        this.threshold = threshold;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, @Nullable Marker marker, String format, Object[] arguments, @Nullable Throwable cause) {
        var line = new LinkedHashMap<String, String>();
        line.put("level", level.name().toLowerCase(Locale.ROOT));
        line.put("ts", TimeSource.SYSTEM.now().toString());
        line.put("caller", name.substring(name.lastIndexOf('.') + 1));
        line.put("msg", MessageFormatter.basicArrayFormat(format, arguments));
        if (cause != null) {
            line.put("error", cause.toString());
            line.put("stacktrace", Throwables.getStackTraceAsString(cause));
        }
        System.err.println(Json.write(line));
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return JsonLogger.class.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return threshold.toInt() <= Level.TRACE.toInt();
    }

    @Override
    public boolean isDebugEnabled() {
        return threshold.toInt() <= Level.DEBUG.toInt();
    }

    @Override
    public boolean isInfoEnabled() {
        return threshold.toInt() <= Level.INFO.toInt();
    }

    @Override
    public boolean isWarnEnabled() {
        return threshold.toInt() <= Level.WARN.toInt();
    }

    @Override
    public boolean isErrorEnabled() {
        return threshold.toInt() <= Level.ERROR.toInt();
    }
}
