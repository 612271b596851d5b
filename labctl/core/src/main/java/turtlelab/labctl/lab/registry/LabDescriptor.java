package turtlelab.labctl.lab.registry;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.common.text.Printable;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;

/**
 * A public description of a lab for other users of this machine, who may be unable to read its
 * directory.
 *
 * @param state the path of its state directory
 * @param endpoints the client URL of each node
 */
public record LabDescriptor(String state, String driver, String engine, List<String> endpoints) {
    private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";
    private static final Pattern LOOPBACK = Pattern.compile("http://127([.]" + BYTE + "){3}:[0-9]{1,5}");
    private static final int MAX_PORT = 65_535;

    /** Sanitizes control characters, since any user can write a descriptor. */
    public LabDescriptor {
        state = printable(state);
        driver = printable(driver);
        engine = printable(engine);
        endpoints = endpoints.stream().map(LabDescriptor::printable).toList();
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("a lab has nodes");
        }
    }

    static LabDescriptor of(LabFolder folder, LabSpec lab) {
        boolean isLocal = lab.driver().equals(LocalDriver.NAME);
        var endpoints = lab.nodes().stream()
                .map(it -> lab.url((isLocal ? it.boundAddress() : it.vm()) + ":"
                        + lab.portsOf(it).client()));
        return new LabDescriptor(
                folder.path().toString(), lab.driver(), lab.engine().id(), endpoints.toList());
    }

    private static String printable(String text) {
        return Printable.line(text);
    }

    public LabFolder folder() {
        return new LabFolder(Path.of(state));
    }

    /** The directory in which the lab was created. */
    public Path home() {
        return folder().path().resolveSibling("");
    }

    /**
     * Whether its nodes may be probed: another user's descriptor must not direct requests to other
     * hosts.
     */
    public boolean livesOnLoopback() {
        return endpoints.stream()
                .allMatch(it -> LOOPBACK.matcher(it).matches() && URI.create(it).getPort() <= MAX_PORT);
    }
}
