package turtlelab.node.http.gateway;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.AlarmResponse;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The names of etcd enum values that the library knows only by number.
 */
final class NewerWords {
    private static final Map<String, Integer> NUMBERS =
            Map.of(
                    "etcdserverpb.Compare.CompareTarget LEASE", 4,
                    "etcdserverpb.AlarmType CORRUPT", 2);

    private NewerWords() {}

    /**
 * The number of a named enum value.
 */
    static OptionalInt number(String enumeration, String word) {
        var number = NUMBERS.get(enumeration + " " + word);
        return number == null ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /**
 * Replaces such numbers by their names in a serialized response.
 */
    static String written(Message message, String json) {
        return message instanceof AlarmResponse
                ? json.replace("\"alarm\":2", "\"alarm\":\"CORRUPT\"")
                : json;
    }
}
