package turtlelab.ctl.v2.key;

import java.util.Optional;
import turtlelab.ctl.print.GoText;
import turtlelab.ctl.wire.Json;

/**
 * The result of a v2 key request.
 * @param before the previous node, if any
 * @param index the store's index in the response
 */
record KeyEvent(String action, KeyNode node, Optional<KeyNode> before, long index) {

    static KeyEvent of(Json json, long index) {
        var before = json.at("prevNode");
        return new KeyEvent(
                json.at("action").text(),
                KeyNode.of(json.at("node")),
                before.isObject() ? Optional.of(KeyNode.of(before)) : Optional.empty(),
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
                + before.map(KeyNode::json).orElse("null")
                + "}";
    }
}
