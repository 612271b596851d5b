package turtlelab.node.oracle.random;

import java.util.List;
import java.util.stream.Stream;

/**
 * One step of a sequence. {@code @-2} in it stands for the revision or v2 index of the moment less
 * two, so that it keeps its sense when steps before it are left out.
 *
 * @param target a call such as {@code KV/Put}, or a method and a v2 key
 */
record Request(Door door, String target, List<Field> fields) {
    /** Where it goes. */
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

    /** Itself with one field less, in every way. */
    Stream<Request> simpler() {
        return Shrinker.simpler(fields, Field::simpler).map(it -> new Request(door, target, it));
    }
}
