package turtlelab.node.stress.search;

import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.node.grpc.EtcdError;

/** The check that an error is one that users can look up. */
final class RefusalCheck {
    private static final Path MANUAL = Path.of("../docs/reference/limits.md");

    private static final Pattern V3_ERROR = Pattern.compile("\"message\":\"(.*?)\",\"|^(etcdserver: [^\"]*)\n");

    /** The codes below 200 report the state of a key, and the others have their reason as the cause. */
    private static final Pattern V2_ERROR = Pattern.compile("\"errorCode\":(1\\d\\d),|\"cause\":\"(.*?)\",\"");

    private RefusalCheck() {}

    /** Finds the error in the beginning of an HTTP body of either API. */
    static Optional<String> findError(String body) {
        var error = (body.startsWith("{\"errorCode") ? V2_ERROR : V3_ERROR).matcher(body);
        return error.find()
                ? Optional.of(Objects.requireNonNullElse(error.group(1), error.group(2))
                        .replace("\\", ""))
                : Optional.empty();
    }

    /** Whether the text is an error of the API. One for a lack of memory must also be quoted under "Limits". */
    static boolean isDocumented(String text) {
        for (var error : EtcdError.values()) {
            if (error.text().equals(text)) {
                return error.code() == Status.Code.RESOURCE_EXHAUSTED
                        ? isUnderLimits(text)
                        : error.code() != Status.Code.INTERNAL;
            }
        }
        return text.matches("1\\d\\d") || isUnderLimits(text);
    }

    private static boolean isUnderLimits(String text) {
        try {
            var limits = Files.readString(MANUAL);
            return Pattern.compile("`([^`]+)`")
                    .matcher(limits)
                    .results()
                    .map(it -> it.group(1))
                    .anyMatch(quote -> quote.contains(" ") && text.contains(quote));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
