package turtlelab.node.differential.random;

import java.util.List;
import java.util.stream.Stream;

/**
 * One step of a sequence. {@code @-2} in it means the current revision or v2 index minus two, so
 * that it stays meaningful when earlier steps are removed.
 *
 * @param target a call such as {@code KV/Put}, or a method and a v2 key
 */
record RandomRequest(Api api, String target, List<RequestField> fields) {
    /** The API that receives the request. */
    enum Api {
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
        return RequestField.text(fields, api.isV2() ? "&" : " ");
    }

    /** All variants with one field removed. */
    Stream<RandomRequest> simpler() {
        return SequenceShrinker.simpler(fields, RequestField::simpler).map(it -> new RandomRequest(api, target, it));
    }
}
