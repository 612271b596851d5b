package turtlelab.labctl.lab;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Json;
import turtlelab.drivers.api.LabRelocation;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The settings file of one node, which users may edit. The lab remembers what the file held at the node's last start,
 * since an edit has no effect before the next one, and since a machine's file is too costly to read for each request.
 */
public record NodeSettings(LiveLab lab, NodeSpec node) {
    private static final String LAUNCHED = "launched.";
    private static final String BOOTSTRAP = "bootstrap.";
    private static final String START_FAILED = "start-failed.";
    private static final String DNS_SERVER = "ETCD_DNS_SERVER";

    /** Reads the file; empty if the node has none. */
    public Optional<NodeConf> read() {
        return parse(readText());
    }

    private String readText() {
        if (lab.hasLocalFiles(node)) {
            return readLocalText();
        }
        return lab.driver()
                .shell(node)
                .run(ShellCommand.of("cat", file().toString()))
                .out();
    }

    private String readLocalText() {
        try {
            return new String(Files.readAllBytes(file().onHost()), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    /** The paths in a copied lab still lead to the original, whose data must not be taken for the copy's. */
    private Optional<NodeConf> parse(String text) {
        var conf = NodeConf.parse(
                lab.hasLocalFiles(node)
                        ? LabRelocation.relocate(text, lab.folder().path())
                        : text);
        return conf.settings().isEmpty() ? Optional.empty() : Optional.of(conf);
    }

    /** Changes the file to these settings, and keeps the user's comments. */
    public void write(NodeConf conf) {
        lab.driver().shell(node).write(file(), conf.renderInto(readText()));
    }

    /** Writes the lab's settings with these edits, installs what they refer to, and marks the node as provisioned. */
    public void provision(BootstrapConfig bootstrap, List<SettingEdit> edits) {
        lab.engine().install(node, ProgressReporter.silent());
        var conf = NodeConf.of(lab.spec(), lab.driver(), node, bootstrap);
        for (var edit : edits) {
            conf = conf.with(edit.variable(), edit.value());
        }
        lab.driver().shell(node).write(file(), conf.render());
        remember(conf);
        recordBootstrap(bootstrap);
        secure();
        lab.driver()
                .shell(node)
                .write(lab.driver().location(node).stamp(), lab.spec().engine().id() + "\n");
    }

    /** Installs certificates on a provisioned node of a TLS lab, unless it has them. */
    public void secure() {
        if (lab.spec().tls()) {
            var conf = lab.conf(node);
            if (!conf.isSecured()) {
                write(conf.secured(lab.certificates(node).install()));
            }
        }
    }

    private NodePath file() {
        return lab.driver().location(node).conf();
    }

    /** The settings that the node runs with, or would start with. No machine is asked. */
    private Optional<NodeConf> effective() {
        var launched = launched();
        if (!lab.hasLocalFiles(node)) {
            return launched;
        }
        var current = read();
        return launched.isEmpty()
                        || launched.equals(current)
                        || lab.process(node).isEmpty()
                ? current
                : launched;
    }

    /** The value of a variable that the node runs with, or would start with. No machine is asked. */
    public Optional<String> findEffective(String variable) {
        return effective().flatMap(it -> it.get(variable));
    }

    /** The file that a path in the node's settings names. */
    public NodePath resolve(String path) {
        return NodePlacement.resolve(path, workingDirectory());
    }

    private NodePath workingDirectory() {
        return lab.hasLocalFiles(node) ? NodePath.ofHost(lab.folder().path().resolve(node.name())) : new NodePath("");
    }

    /** Where the node is, or would be after a start. */
    NodePlacement placement(PlacementCache cache) {
        var text = lab.hasLocalFiles(node) ? readLocalText() : "";
        boolean isAsLaunched = !text.isEmpty()
                && lab.folder()
                        .saved(LAUNCHED + node.name())
                        .filter(it -> Json.read(it).asText().equals(text))
                        .isPresent();
        return isAsLaunched ? cache.get(node.name(), text, () -> place(parse(text))) : placement();
    }

    private NodePlacement placement() {
        return place(effective());
    }

    /** Where the node will be after its next start. This asks a machine. */
    public NodePlacement readPlacement() {
        return place(read());
    }

    private NodePlacement place(Optional<NodeConf> conf) {
        var location = lab.driver().location(node);
        var planned = NodePlacement.planned(location, lab.spec().portsOf(node));
        return conf.map(it -> planned.with(it, workingDirectory())).orElse(planned);
    }

    /** Remembers the present file as the one that the node runs with. */
    public void recordLaunch() {
        read().ifPresent(this::remember);
        if (isFailureRecorded()) {
            lab.folder().save(START_FAILED + node.name(), "no");
        }
    }

    /** Asks a machine for its daemon's settings, since a user may have restarted it. Returns whether it has moved. */
    public boolean refresh() {
        if (!(lab.driver() instanceof MachineDriver machines)) {
            return false;
        }
        var before = placement();
        parse(machines.unit().effectiveSettings(machines.shell(node))).ifPresent(this::remember);
        return !placement().equals(before);
    }

    private void remember(NodeConf conf) {
        lab.folder()
                .save(
                        LAUNCHED + node.name(),
                        JsonNodeFactory.instance.textNode(conf.render()).toString());
    }

    /** Remembers that the node exited right after its start. Some settings end it without a line in its log. */
    public void recordFailedStart() {
        lab.folder().save(START_FAILED + node.name(), "yes");
    }

    /** Whether the node has exited right after a start with the settings that it has now. */
    public boolean hasFailedToStart() {
        return isFailureRecorded() && launched().equals(read());
    }

    private boolean isFailureRecorded() {
        return lab.folder().saved(START_FAILED + node.name()).equals(Optional.of("yes"));
    }

    private Optional<NodeConf> launched() {
        return lab.folder()
                .saved(LAUNCHED + node.name())
                .flatMap(it -> parse(Json.read(it).asText()));
    }

    /** Deletes what the lab remembers of a node that leaves it. */
    void forget() {
        List.of(LAUNCHED, BOOTSTRAP, START_FAILED).forEach(it -> lab.folder().forget(it + node.name()));
    }

    /**
     * How the node joins a cluster that lists it as a member. In a cluster that was formed by DNS, it needs the name
     * server of the other nodes, since their peer URLs have host names.
     */
    public BootstrapConfig joining(String cluster) {
        var nameServer = lab.spec().nodes().stream()
                .flatMap(it -> lab.settings(it).findNameServer().stream())
                .findFirst();
        var joining = BootstrapConfig.joining(cluster);
        return nameServer.map(it -> joining.with(DNS_SERVER, it)).orElse(joining);
    }

    private Optional<String> findNameServer() {
        if (lab.folder().saved(BOOTSTRAP + node.name()).isEmpty()) {
            return effective().flatMap(it -> it.get(DNS_SERVER));
        }
        return Optional.ofNullable(
                readBootstrap(new NodeConf(Map.of())).discovery().get(DNS_SERVER));
    }

    /** Remembers how the lab has told the node to find its cluster, so that this is not taken for an edit. */
    public void recordBootstrap(BootstrapConfig bootstrap) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("cluster", bootstrap.cluster())
                .put("state", bootstrap.state());
        var discovery = json.putObject("discovery");
        bootstrap.discovery().forEach(discovery::put);
        lab.folder().save(BOOTSTRAP + node.name(), json.toString());
    }

    /** Machines and earlier releases write the file without that record, so there the file is believed. */
    private BootstrapConfig readBootstrap(NodeConf actual) {
        var saved = lab.folder().saved(BOOTSTRAP + node.name()).map(Json::read);
        if (saved.isEmpty()) {
            return new BootstrapConfig(
                    actual.get("ETCD_INITIAL_CLUSTER").orElse(""),
                    actual.get("ETCD_INITIAL_CLUSTER_STATE").orElse("new"),
                    Map.of());
        }
        var json = saved.get();
        var discovery = new HashMap<String, String>();
        json.path("discovery")
                .properties()
                .forEach(it -> discovery.put(it.getKey(), it.getValue().asText()));
        return new BootstrapConfig(
                json.path("cluster").asText(), json.path("state").asText(), discovery);
    }

    /** The edits in the file. */
    public List<SettingEdit> readEdits() {
        return compare(read());
    }

    /** The edits that the node runs with, or would start with. */
    public List<SettingEdit> readEffectiveEdits() {
        return compare(lab.hasLocalFiles(node) ? effective() : read());
    }

    private List<SettingEdit> compare(Optional<NodeConf> file) {
        var actual = file.orElse(new NodeConf(Map.of()));
        var planned = NodeConf.of(lab.spec(), lab.driver(), node, readBootstrap(actual));
        return SettingEdit.between(
                lab.spec().tls() ? planned.secured(lab.certificates(node).settings()) : planned, actual);
    }

    /** The edits that move the node: those of its directories, and URLs at which it both listens and is advertised. */
    public List<SettingEdit> readMoves() {
        var conf = read();
        if (conf.isEmpty()) {
            return List.of();
        }
        var urls = NodeUrls.of(lab.spec(), place(conf));
        var variables = new ArrayList<>(NodeConf.DIRECTORIES);
        if (NodeConf.PEER_URLS.stream().allMatch(it -> conf.get().hasUrl(it, urls.peer()))) {
            variables.addAll(NodeConf.PEER_URLS);
        }
        if (NodeConf.CLIENT_URLS.stream().allMatch(it -> conf.get().hasUrl(it, urls.client()))) {
            variables.addAll(NodeConf.CLIENT_URLS);
        }
        return compare(conf).stream()
                .filter(it -> variables.contains(it.variable()))
                .toList();
    }

    /** Gives these variables the lab's values again. The node applies them at its next start. */
    public void reset(List<SettingEdit> edits) {
        var conf = read().orElse(new NodeConf(Map.of()));
        for (var edit : edits) {
            conf = conf.with(edit.variable(), edit.labValue());
        }
        if (!edits.isEmpty()) {
            write(conf);
        }
    }
}
