package turtlelab.labctl.client;

import java.util.Optional;

/**
 * The result of a request to a node: a value, or the reason why there is none.
 */
public sealed interface Answer<T> {

    /**
 * A successful response.
 */
    record Given<T>(T value) implements Answer<T> {}

    /**
 * No response, or an unusable one; the reason is a phrase for the user.
 */
    record Missing<T>(String reason) implements Answer<T> {}

    /**
 * The value, if the request succeeded.
 */
    default Optional<T> found() {
        return switch (this) {
            case Given<T>(var value) -> Optional.of(value);
            case Missing<T> _ -> Optional.empty();
        };
    }
}
