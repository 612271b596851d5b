package turtlelab.etcdctl.v2.key;

import java.util.List;
import java.util.stream.Collectors;
import turtlelab.common.base.LightJson;
import turtlelab.common.text.GoText;

/**
 * A key or directory of the v2 store.
 *
 * @param nodes the children of a listed directory
 * @param expiration as the member formatted it; empty without a TTL
 * @param ttl whole seconds left; 0 without a TTL
 */
record V2KeyNode(
        String key,
        boolean isDir,
        String value,
        List<V2KeyNode> nodes,
        long createdIndex,
        long modifiedIndex,
        String expiration,
        long ttl) {

    static V2KeyNode of(LightJson json) {
        return new V2KeyNode(
                json.at("key").text(),
                json.at("dir").isTrue(),
                json.at("value").text(),
                json.at("nodes").items().stream().map(V2KeyNode::of).toList(),
                json.at("createdIndex").number(),
                json.at("modifiedIndex").number(),
                json.at("expiration").text(),
                json.at("ttl").number());
    }

    /** As etcdctl writes it, which is not as the member wrote it. */
    String json() {
        var below = nodes.isEmpty()
                ? "null"
                : nodes.stream().map(V2KeyNode::json).collect(Collectors.joining(",", "[", "]"));
        return "{\"key\":"
                + GoText.json(key)
                + (isDir ? ",\"dir\":true" : "")
                + ",\"value\":"
                + GoText.json(value)
                + ",\"nodes\":"
                + below
                + ",\"createdIndex\":"
                + createdIndex
                + ",\"modifiedIndex\":"
                + modifiedIndex
                + (expiration.isEmpty() ? "" : ",\"expiration\":" + GoText.json(expiration))
                + (ttl == 0 ? "" : ",\"ttl\":" + ttl)
                + "}";
    }
}
