package turtlelab.labctl.dns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.xbill.DNS.Record;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.provider.DnsProvider;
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
    /** The default of {@code --ttl}. A removal matches a record with any TTL. */
    private static final long TTL_SECONDS = 5;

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

    /** Adds the records of a node that has joined; on failure, reports the command that adds them. */
    public void publish(LiveLab lab, NodeSpec node, ProgressReporter progress) {
        save(lab);
        update(progress, "the records are missing from DNS: `labctl dns sync%s` adds them", provider -> {
            provider.add(records(lab, node));
            progress.stage(node.name(), "published");
        });
    }

    /** Removes the records of a node that leaves; on failure, reports the command that removes them. */
    public void unpublish(LiveLab lab, NodeSpec node, ProgressReporter progress) {
        save(lab); // a lab of an earlier release has it only in the settings of its first node
        update(
                progress,
                "records may be left in DNS: `labctl dns sync%s` removes them",
                provider -> remove(provider, lab, node, progress));
    }

    /** Removes the records of all the lab's nodes; on failure, reports the command that removes them. */
    public void unpublish(LiveLab lab, ProgressReporter progress) {
        update(
                progress,
                "records may be left in DNS: `labctl dns-cluster destroy%s` removes them",
                provider -> lab.spec().nodes().forEach(it -> remove(provider, lab, it, progress)));
    }

    private void remove(DnsProvider provider, LiveLab lab, NodeSpec node, ProgressReporter progress) {
        provider.remove(records(lab, node).reversed());
        progress.stage(node.name(), "unpublished");
    }

    /** The lab keeps no credentials, so only a server that needs none accepts the change. */
    private void update(ProgressReporter progress, String fix, Consumer<DnsProvider> change) {
        try {
            if (server.equals("system")) {
                throw new IllegalArgumentException("this machine's resolver does not accept updates");
            }
            change.accept(
                    new Rfc2136Provider(DnsJavaResolver.server(server), NodeRecords.name(domain), Optional.empty()));
        } catch (LabException | IllegalArgumentException e) {
            progress.note(String.valueOf(e.getMessage()));
            progress.note(fix.replace("%s", flags()));
        }
    }

    private List<Record> records(LiveLab lab, NodeSpec node) {
        return new NodeRecords(domain, lab.spec().portsOf(node), TTL_SECONDS)
                .of(node.name(), lab.driver().location(node).address());
    }

    /** The flags that select this domain and server; defaults are omitted. */
    String flags() {
        return (domain.equals("lab.test") ? "" : " --domain " + domain)
                + (server.equals(DEFAULT_SERVER) ? "" : " --server " + server);
    }
}
