package turtlelab.node.http.gateway;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.AlarmResponse;
import java.util.Map;
import java.util.OptionalInt;

/** The names of etcd enum values that the library knows only by number. */
final class NewerEnumValues {
    private static final Map<String, Integer> NUMBERS =
            Map.of(
                    "etcdserverpb.Compare.CompareTarget LEASE", 4,
                    "etcdserverpb.AlarmType CORRUPT", 2);

    private NewerEnumValues() {}

    /** The number of a named enum value. */
    static OptionalInt number(String enumeration, String name) {
        var number = NUMBERS.get(enumeration + " " + name);
        return number == null ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /** Replaces such numbers by their names in a serialized response. */
    static String withNames(Message message, String json) {
        return message instanceof AlarmResponse
                ? json.replace("\"alarm\":2", "\"alarm\":\"CORRUPT\"")
                : json;
    }
}
