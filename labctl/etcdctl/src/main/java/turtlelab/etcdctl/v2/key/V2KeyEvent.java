package turtlelab.etcdctl.v2.key;

import java.util.Optional;
import turtlelab.common.base.LightJson;
import turtlelab.common.text.GoText;

/**
 * The result of a v2 key request.
 *
 * @param before the previous node, if any
 * @param index the store's index in the response
 */
record V2KeyEvent(String action, V2KeyNode node, Optional<V2KeyNode> before, long index) {

    static V2KeyEvent of(LightJson json, long index) {
        var before = json.at("prevNode");
        return new V2KeyEvent(
                json.at("action").text(),
                V2KeyNode.of(json.at("node")),
                before.isObject() ? Optional.of(V2KeyNode.of(before)) : Optional.empty(),
                index);
    }

    boolean isDelete() {
        return action.equals("delete");
    }

    String json() {
        return "{\"action\":"
                + GoText.json(action)
                + ",\"node\":"
                + node.json()
                + ",\"prevNode\":"
                + before.map(V2KeyNode::json).orElse("null")
                + "}";
    }
}
