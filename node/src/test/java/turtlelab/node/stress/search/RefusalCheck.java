package turtlelab.node.stress.search;

import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import turtlelab.node.grpc.EtcdError;

/** The check that an error is one that users can look up. */
final class RefusalCheck {
    private static final Path MANUAL = Path.of("../docs/reference/differences-from-etcd.md");

    private RefusalCheck() {}

    /** Whether the text is an error of the API. One for a lack of memory must also be quoted under "Limits". */
    static boolean isDocumented(String text) {
        for (var error : EtcdError.values()) {
            if (error.text().equals(text)) {
                return error.code() == Status.Code.RESOURCE_EXHAUSTED
                        ? isUnderLimits(text)
                        : error.code() != Status.Code.INTERNAL;
            }
        }
        return false;
    }

    private static boolean isUnderLimits(String text) {
        try {
            var limits = Files.readString(MANUAL).split("## Limits", 2)[1].split("\n## ", 2)[0];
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
