package turtlelab.labctl.lab;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/**
 * The key {@code box} of a lab: the name of a Vagrant box, or the URL of a box or a catalog.
 *
 * @param written a text, or an object with {@code url} and optionally {@code name} and {@code
 *     sha256}
 */
public record BoxSource(@JsonValue JsonNode written) {

    /** The Vagrantfile downloads it from CentOS's own server. */
    public static final BoxSource DEFAULT = named("centos/stream10");

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public BoxSource {
        if (!written.isTextual() && !isDownload(written)) {
            throw new IllegalArgumentException(
                    "use a name, or { url: URL } with an optional name and sha256 (64 hex digits)");
        }
    }

    static BoxSource named(String name) {
        return new BoxSource(JsonNodeFactory.instance.textNode(name));
    }

    private static boolean isDownload(JsonNode box) {
        boolean hasChecksum = box.path("sha256").asText().matches("\\p{XDigit}{64}");
        boolean hasName =
                box.path("name").isTextual() && !box.path("name").asText().isEmpty();
        int validKeys = 1 + (hasChecksum ? 1 : 0) + (hasName ? 1 : 0);
        return box.path("url").isTextual() && box.size() == validKeys;
    }

    /** The name or the URL. */
    @Override
    public String toString() {
        return written.path("url").asText(written.asText());
    }
}
