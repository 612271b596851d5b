package turtlelab.labctl.lab;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.Locale;
import turtlelab.common.base.LightJson;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.setting.LabSettings;

/**
 * The JSON form of a {@link LabSpec}. Every command reads it, so that is done without Jackson's data
 * binding, whose set-up takes longer than most commands.
 */
final class LabRecord {

    private LabRecord() {}

    static String format(LabSpec lab) throws IOException {
        return Writer.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(lab);
    }

    /** Throws {@link IllegalArgumentException} if the text is no valid record. */
    static LabSpec parse(String text) {
        var json = LightJson.parse(text).orElse(LightJson.nothing());
        var ports = json.at("ports");
        return new LabSpec(
                require(json, "driver"),
                Engine.valueOf(require(json, "engine").toUpperCase(Locale.ROOT)),
                require(json, "token"),
                require(json, "heap"),
                new Ports(Integer.parseInt(require(ports, "client")), Integer.parseInt(require(ports, "peer"))),
                box(json),
                json.at("nodes").items().stream().map(LabRecord::node).toList(),
                new LabSettings(json.at("settings").textsByName()),
                json.at("tls").isTrue(),
                json.at("binaries").textsByName());
    }

    private static NodeSpec node(LightJson json) {
        var port = json.at("sharedPort");
        return new NodeSpec(
                require(json, "name"),
                require(json, "local"),
                require(json, "vm"),
                port.isPresent() ? Integer.parseInt(port.text()) : 0);
    }

    private static BoxSource box(LightJson lab) {
        if (!lab.at("box").isObject()) {
            return BoxSource.named(require(lab, "box"));
        }
        var box = JsonNodeFactory.instance.objectNode();
        lab.at("box").textsByName().forEach(box::put);
        return new BoxSource(box);
    }

    private static String require(LightJson json, String field) {
        if (!json.at(field).isPresent()) {
            throw new IllegalArgumentException(field + " is missing");
        }
        return json.at(field).text();
    }

    /** Loaded only by commands that change the lab. */
    private static final class Writer {
        static final JsonMapper JSON = new JsonMapper();

        private Writer() {}
    }
}
