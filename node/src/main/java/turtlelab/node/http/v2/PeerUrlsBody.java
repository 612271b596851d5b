package turtlelab.node.http.v2;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import turtlelab.node.base.JsonTrees;

/** The body {@code {"peerURLs":["http://host:port"]}}, read as leniently as Go does. */
sealed interface PeerUrlsBody {

    /** The URLs, not yet validated; empty if the body has none. */
    record Urls(List<String> urls) implements PeerUrlsBody {}

    /** A parse failure. {@code why} is Go's error text where that is helpful. */
    record Malformed(String why) implements PeerUrlsBody {}

    static PeerUrlsBody read(byte[] body) throws IOException {
        try {
            return JsonTrees.parse(body, PeerUrlsBody::of);
        } catch (JsonEOFException e) {
            return new Malformed("unexpected end of JSON input");
        } catch (JsonProcessingException e) {
            return new Malformed("the body is not JSON: " + JsonTrees.describe(e));
        }
    }

    private static PeerUrlsBody of(JsonNode root) {
        if (root.isMissingNode()) {
            return new Malformed("unexpected end of JSON input");
        }
        if (!root.isObject()) {
            return mismatch(root, "value of type struct { PeerURLs []string \"json:\\\"peerURLs\\\"\" }");
        }
        var urls = new ArrayList<String>();
        for (var field : root.properties()) {
            if (field.getKey().toLowerCase(Locale.ROOT).equals("peerurls")) {
                if (!field.getValue().isArray()) {
                    return mismatch(field.getValue(), "struct field .peerURLs of type []string");
                }
                for (var url : field.getValue()) {
                    if (!url.isTextual()) {
                        return mismatch(url, "struct field .peerURLs of type string");
                    }
                    urls.add(url.asText());
                }
            }
        }
        return new Urls(urls);
    }

    private static Malformed mismatch(JsonNode node, String wanted) {
        var kind = switch (node.getNodeType()) {
            case ARRAY -> "array";
            case BOOLEAN -> "bool";
            case NUMBER -> "number";
            case STRING -> "string";
            case BINARY, MISSING, NULL, OBJECT, POJO -> "object";
        };
        return new Malformed("json: cannot unmarshal " + kind + " into Go " + wanted);
    }
}
