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

    JsonLogger(String name) {
        this.name = name;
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
        return LogSetup.thresholdOf(name).toInt() <= Level.TRACE.toInt();
    }

    @Override
    public boolean isDebugEnabled() {
        return LogSetup.thresholdOf(name).toInt() <= Level.DEBUG.toInt();
    }

    @Override
    public boolean isInfoEnabled() {
        return LogSetup.thresholdOf(name).toInt() <= Level.INFO.toInt();
    }

    @Override
    public boolean isWarnEnabled() {
        return LogSetup.thresholdOf(name).toInt() <= Level.WARN.toInt();
    }

    @Override
    public boolean isErrorEnabled() {
        return LogSetup.thresholdOf(name).toInt() <= Level.ERROR.toInt();
    }
}
