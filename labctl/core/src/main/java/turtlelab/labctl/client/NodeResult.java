package turtlelab.labctl.client;

import java.util.Optional;
import java.util.function.Function;
import turtlelab.drivers.exec.LabException;

/** The result of a request to a node: a value, or the reason why there is none. */
public sealed interface NodeResult<T> {

    /** A successful response. */
    record Success<T>(T value) implements NodeResult<T> {}

    /** No response, or an unusable one; the reason is a phrase for the user. */
    record Failure<T>(String reason) implements NodeResult<T> {}

    /** The same outcome with a converted value. */
    default <R> NodeResult<R> map(Function<T, R> function) {
        return switch (this) {
            case Success<T>(var value) -> new Success<>(function.apply(value));
            case Failure<T>(var reason) -> new Failure<>(reason);
        };
    }

    /** The value, if the request succeeded. */
    default Optional<T> toOptional() {
        return switch (this) {
            case Success<T>(var value) -> Optional.of(value);
            case Failure<T> _ -> Optional.empty();
        };
    }

    /** The value; a failure becomes a {@link LabException}. */
    default T orThrow() {
        return switch (this) {
            case Success<T>(var value) -> value;
            case Failure<T>(var reason) -> throw LabException.unavailable(reason);
        };
    }
}
