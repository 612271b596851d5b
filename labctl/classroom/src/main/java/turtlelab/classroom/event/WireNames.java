package turtlelab.classroom.event;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.Objects;

/** The explicit names of events, room messages and orders, which survive a rename of the class. */
public final class WireNames {
    private WireNames() {}

    public static String of(Class<?> type) {
        return Objects.requireNonNull(type.getAnnotation(JsonTypeName.class), type::getName)
                .value();
    }
}
