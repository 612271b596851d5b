package turtlelab.common.membership.join;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.discovery.DiscoveryEntry;
import turtlelab.common.discovery.DiscoveryRegistry;
import turtlelab.common.discovery.RegistryException;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.DnsLookupException;

/** Factories for the three kinds of member source. */
public final class MemberSources {
    private MemberSources() {}

    /** A discovery service. */
    public static MemberSource service(DiscoveryRegistry registry, String url) {
        return new ServiceSource(registry, url);
    }

    /** SRV records of a domain. */
    public static MemberSource dns(Dns dns, String domain, String suffix) {
        return new DnsSource(dns, domain, suffix);
    }

    /** Client URLs of some members. */
    public static MemberSource seeds(List<String> clientUrls) {
        return new SeedSource(List.copyOf(clientUrls));
    }

    private record ServiceSource(DiscoveryRegistry registry, String url) implements MemberSource {
        @Override
        public String description() {
            return "discovery service " + url;
        }

        @Override
        public List<Listed> list(JoinJournal journal) throws IOException, RegistryException {
            var listed = new ArrayList<Listed>();
            for (var entry : registry.list().entries()) {
                read(entry, journal).ifPresent(listed::add);
            }
            return listed;
        }

        private static Optional<Listed> read(DiscoveryEntry entry, JoinJournal journal) {
            var names = new HashSet<String>();
            var urls = new ArrayList<String>();
            for (var part : entry.value().split(",", -1)) {
                var equals = part.indexOf('=');
                if (equals < 1 || !isUrl(part.substring(equals + 1))) {
                    journal.warn("entry %s is not name=url: \"%s\"".formatted(entry.id(), part));
                    return Optional.empty();
                }
                names.add(part.substring(0, equals));
                urls.add(part.substring(equals + 1));
            }
            if (names.size() > 1) {
                journal.warn("entry %s has several names: %s".formatted(entry.id(), names));
                return Optional.empty();
            }
            return Optional.of(new Listed(urls, List.of()));
        }

        @Override
        public OptionalInt size() throws IOException, RegistryException {
            var text = registry.size().orElseThrow(() -> new RegistryException("discovery: size key not found"));
            if (!text.matches("[0-9]{1,4}") || Integer.parseInt(text) == 0) {
                throw new RegistryException("discovery: size key is bad (\"" + text + "\")");
            }
            return OptionalInt.of(Integer.parseInt(text));
        }

        @Override
        public boolean canBootstrap() {
            return true;
        }

        @Override
        public void register(String id, String value) throws IOException, RegistryException {
            registry.put(id, value);
        }

        @Override
        public void unregister(String id) throws IOException, RegistryException {
            registry.delete(id);
        }
    }

    private record DnsSource(Dns dns, String domain, String suffix) implements MemberSource {
        @Override
        public String description() {
            return "SRV records of " + domain;
        }

        @Override
        public List<Listed> list(JoinJournal journal) throws DnsLookupException {
            var listed = new ArrayList<Listed>();
            var failures = new ArrayList<String>();
            var tail = suffix.isEmpty() ? "" : "-" + suffix;
            for (var scheme : List.of("https", "http")) {
                var service = (scheme.equals("https") ? "etcd-server-ssl" : "etcd-server") + tail;
                try {
                    for (var target : dns.targets(service, domain)) {
                        var url = scheme + "://" + target.hostPort();
                        listed.add(new Listed(List.of(url), List.of()));
                    }
                } catch (DnsLookupException e) {
                    failures.add(String.valueOf(e.getMessage()));
                }
            }
            if (listed.isEmpty()) {
                throw new DnsLookupException(String.join("; ", failures), true);
            }
            return listed;
        }

        @Override
        public OptionalInt size() {
            return OptionalInt.empty();
        }

        @Override
        public boolean canBootstrap() {
            return true;
        }

        @Override
        public void register(String id, String value) {}

        @Override
        public void unregister(String id) {}
    }

    private record SeedSource(List<String> urls) implements MemberSource {
        @Override
        public String description() {
            return "seeds " + String.join(",", urls);
        }

        @Override
        public String summary(int listed) {
            return "asking the %s who the members are".formatted(description());
        }

        @Override
        public List<Listed> list(JoinJournal journal) {
            return urls.stream().map(url -> new Listed(List.of(), List.of(url))).toList();
        }

        @Override
        public OptionalInt size() {
            return OptionalInt.empty();
        }

        @Override
        public boolean canBootstrap() {
            return false;
        }

        @Override
        public void register(String id, String value) {}

        @Override
        public void unregister(String id) {}
    }

    /** Whether the text is an HTTP or HTTPS URL with a port; bracketed IPv6 is allowed. */
    static boolean isUrl(String text) {
        try {
            var uri = URI.create(text);
            var scheme = uri.getScheme();
            return ("http".equals(scheme) || "https".equals(scheme))
                    && UrlAuthority.of(uri).port() > 0;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
