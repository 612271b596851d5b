package turtlelab.etcdctl.v2.key;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v2.client.V2Invocation;

/** The commands on keys and directories. */
public final class V2KeyCommands {

    private static final int USAGE = 1;
    private static final String DIR = "dir";
    private static final String TTL = "ttl";
    private static final String EXIST = "prevExist";

    private final V2KeysClient keys;
    private final ParsedFlags flags;
    private final KeyOutput output;
    private final StdStreams streams;

    /** Syncs the endpoints first, as etcdctl does. */
    public V2KeyCommands(V2Invocation v2Invocation) {
        v2Invocation.cluster();
        this.keys = new V2KeysClient(v2Invocation);
        this.flags = v2Invocation.flags();
        this.streams = v2Invocation.streams();
        this.output = new KeyOutput(v2Invocation.format(), streams.out(), streams.err());
    }

    public void get() {
        var event = keys.get(key(), reading(false));
        if (event.node().isDir()) {
            throw new CtlException(USAGE, event.node().key() + ": is a directory");
        }
        output.write(event);
    }

    public void ls() {
        var key = flags.args().isEmpty() ? "/" : key();
        var event = keys.get(key, reading(flags.isOn("recursive")));
        if (!output.isSimple()) {
            output.write(event);
        } else if (event.node().isDir()) {
            list(event.node());
        } else {
            streams.out().println(event.node().key());
        }
    }

    private void list(V2KeyNode dir) {
        for (var node : dir.nodes()) {
            streams.out().println(node.key() + (node.isDir() && flags.isOn("p") ? "/" : ""));
            list(node);
        }
    }

    private Map<String, String> reading(boolean recursive) {
        return Map.of(
                "quorum", String.valueOf(flags.isOn("quorum")),
                "recursive", String.valueOf(recursive),
                "sorted", String.valueOf(flags.isOn("sort")));
    }

    public void set() {
        var query = new HashMap<String, String>();
        flags.text("swap-with-value").filter(it -> !it.isEmpty()).ifPresent(it -> query.put("prevValue", it));
        putIndex("swap-with-index", query);
        var key = key();
        output.write(keys.put(key, query, fields()));
    }

    public void mk() {
        var key = key();
        output.write(
                flags.isOn("in-order") ? keys.post(key, fields()) : keys.put(key, Map.of(EXIST, "false"), fields()));
    }

    public void update() {
        var key = key();
        output.write(keys.put(key, Map.of(EXIST, "true"), fields()));
    }

    public void mkdir() {
        writeDir(keys.put(key(), Map.of(DIR, "true", EXIST, "false"), ttl()));
    }

    public void setdir() {
        writeDir(keys.put(key(), Map.of(DIR, "true"), ttl()));
    }

    public void updatedir() {
        writeDir(keys.put(key(), Map.of(DIR, "true", EXIST, "true"), ttl()));
    }

    private void writeDir(V2KeyEvent event) {
        if (!output.isSimple()) {
            output.write(event);
        }
    }

    public void rm() {
        var query = new HashMap<String, String>();
        if (flags.isOn(DIR)) query.put(DIR, "true");
        if (flags.isOn("recursive")) query.put("recursive", "true");
        flags.text("with-value").filter(it -> !it.isEmpty()).ifPresent(it -> query.put("prevValue", it));
        putIndex("with-index", query);
        writeRemoved(keys.delete(key(), query));
    }

    public void rmdir() {
        writeRemoved(keys.delete(key(), Map.of(DIR, "true")));
    }

    private void writeRemoved(V2KeyEvent event) {
        if (!event.node().isDir() || !output.isSimple()) {
            output.write(event);
        }
    }

    private void putIndex(String flag, Map<String, String> query) {
        long index = flags.number(flag, 0);
        if (index != 0) {
            query.put("prevIndex", String.valueOf(index));
        }
    }

    private String key() {
        return flags.args().stream().findFirst().orElseThrow(() -> new CtlException(USAGE, "Error:  key required"));
    }

    private Map<String, String> ttl() {
        long ttl = flags.number(TTL, 0);
        return ttl > 0 ? Map.of(TTL, String.valueOf(ttl)) : Map.of();
    }

    private Map<String, String> fields() {
        var fields = new HashMap<>(ttl());
        fields.put("value", value());
        return fields;
    }

    private String value() {
        var value = flags.args().size() > 1 ? flags.args().get(1) : text(streams.in());
        if (value.isEmpty() && flags.args().size() < 2) {
            throw new CtlException(USAGE, "Error:  value required");
        }
        return value;
    }

    private static String text(InputStream in) {
        try {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
