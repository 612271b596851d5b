package turtlelab.node.oracle.random;

import java.util.List;
import java.util.stream.Stream;

/**
 * One step of a sequence. {@code @-2} in it means the current revision or v2 index minus two, so that it stays meaningful when earlier steps are removed.
 * @param target a call such as {@code KV/Put}, or a method and a v2 key
 */
record Request(Door door, String target, List<Field> fields) {
    /**
 * The API that receives the request.
 */
    enum Door {
        CALL,
        WATCH_STREAM,
        V2_KEYS,
        V2_WATCH;

        boolean isV2() {
            return this == V2_KEYS || this == V2_WATCH;
        }
    }

    /** In protobuf's text form, or as a query. */
    String body() {
        return Field.text(fields, door.isV2() ? "&" : " ");
    }

    /**
 * All variants with one field removed.
 */
    Stream<Request> simpler() {
        return Shrinker.simpler(fields, Field::simpler).map(it -> new Request(door, target, it));
    }
}
