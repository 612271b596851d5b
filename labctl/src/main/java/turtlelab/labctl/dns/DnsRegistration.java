package turtlelab.labctl.dns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.xbill.DNS.Record;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.provider.Rfc2136Provider;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The domain in which a lab's nodes are published. It is stored in the lab directory so that
 * destroying the lab also removes its records.
 *
 * @param server the name server that nodes query; a lab's own server also accepts updates
 */
public record DnsRegistration(String domain, String server) {

    /** The default address of {@code labctl dns serve}. */
    public static final String DEFAULT_SERVER = "127.0.0.1:5353";

    private static final String FILE = "dns";
    private static final String SERVER = "ETCD_DNS_SERVER";
    private static final long ANY_TTL = 1;

    /** Saves the registration; call before publishing the first record. */
    void save(LiveLab lab) {
        lab.folder().save(FILE, domain + " " + server);
    }

    /** Loads a lab's registration; empty if it was never published. */
    public static Optional<DnsRegistration> of(LiveLab lab) {
        return lab.folder()
                .saved(FILE)
                .map(line -> line.split(" ", 2))
                .filter(fields -> fields.length == 2)
                .map(fields -> new DnsRegistration(fields[0], fields[1]))
                .or(() -> ofSettings(lab));
    }

    /** Labs of earlier releases store it only in their nodes' settings. */
    private static Optional<DnsRegistration> ofSettings(LiveLab lab) {
        var first = lab.spec().nodes().getFirst();
        var conf = lab.driver().location(first).conf().onHost();
        if (!lab.hasLocalFiles(first) || !Files.exists(conf)) {
            return Optional.empty();
        }
        var settings = settings(conf);
        return Optional.ofNullable(settings.get("ETCD_DISCOVERY_SRV"))
                .map(it -> new DnsRegistration(it, settings.getOrDefault(SERVER, DEFAULT_SERVER)));
    }

    private static Map<String, String> settings(Path conf) {
        try {
            return NodeConf.parse(Files.readString(conf)).settings();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Removes the records of the lab's nodes; on failure, reports the command that removes them.
     */
    public void unpublish(LiveLab lab, ProgressReporter progress) {
        try {
            if (server.equals("system")) {
                throw new IllegalArgumentException("this machine's resolver does not accept updates");
            }
            var zone = NodeRecords.name(domain);
            var provider = new Rfc2136Provider(DnsJavaResolver.server(server), zone, Optional.empty());
            for (var node : lab.spec().nodes()) {
                provider.remove(records(lab, node));
                progress.stage(node.name(), "unpublished");
            }
        } catch (LabException | IllegalArgumentException e) {
            progress.note(String.valueOf(e.getMessage()));
            progress.note("records may be left in DNS: `labctl dns-cluster destroy%s` removes them".formatted(flags()));
        }
    }

    private List<Record> records(LiveLab lab, NodeSpec node) {
        return new NodeRecords(domain, lab.spec().portsOf(node), ANY_TTL)
                .of(node.name(), lab.driver().location(node).address())
                .reversed();
    }

    /** The flags that select this domain and server; defaults are omitted. */
    String flags() {
        return (domain.equals("lab.test") ? "" : " --domain " + domain)
                + (server.equals(DEFAULT_SERVER) ? "" : " --server " + server);
    }
}
