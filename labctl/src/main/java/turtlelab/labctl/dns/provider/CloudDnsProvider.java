package turtlelab.labctl.dns.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Tokenizer;
import org.xbill.DNS.Type;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.dns.NodeRecords;

/**
 * A provider for a zone behind a Cloudflare-compatible DNS API. Records are matched by name, type
 * <em>and</em> target, because the SRV records of several nodes share one name.
 */
public final class CloudDnsProvider implements DnsProvider {
    private static final int PAGE_SIZE = 100;
    private static final int AUTOMATIC_TTL = 1;
    private static final long MIN_TTL = 60;

    private final CloudDnsClient api;
    private final String zone;
    private final Name domain;

    private CloudDnsProvider(CloudDnsClient api, String zone, Name domain) {
        this.api = api;
        this.zone = zone;
        this.domain = domain;
    }

    /**
     * The API's base URL and credentials. The secret is never printed.
     *
     * @param base such as {@code https://api.cloudflare.com/client/v4}
     * @param email empty if the secret is an API token, and not the account's global key
     */
    public record Account(String base, String email, String secret) {

        public static Account withToken(String base, String token) {
            return new Account(base, "", token);
        }

        Map<String, String> headers() {
            return email.isEmpty()
                    ? Map.of("Authorization", "Bearer " + secret)
                    : Map.of("X-Auth-Email", email, "X-Auth-Key", secret);
        }

        @Override
        public String toString() {
            return (email.isEmpty() ? "of this token" : email) + " at " + base;
        }
    }

    /**
     * Finds the zone of this domain: the domain itself, or the nearest one above it.
     *
     * @throws LabException when the account has none
     */
    public static CloudDnsProvider open(Account account, String domain, Clock time) {
        var api = new CloudDnsClient(account, time);
        var name = NodeRecords.name(domain).canonicalize();
        // A zone has at least two labels besides the root.
        for (var above = name; above.equals(name) || above.labels() > 2; above = new Name(above, 1)) {
            var wanted = above.toString(true);
            for (var zone : api.get("/zones?name=" + encoded(wanted))) {
                if (zone.path("name").asText().equals(wanted)) {
                    return new CloudDnsProvider(api, zone.path("id").asText(), name);
                }
            }
        }
        throw LabException.invalid("the account %s has no zone '%s' and none above it".formatted(account, domain));
    }

    /** Those of the domain only: the rest of its zone is not the lab's. */
    @Override
    public List<Record> records() {
        return entries("").stream()
                .flatMap(entry -> record(entry).stream())
                .filter(record -> record.getName().subdomain(domain))
                .toList();
    }

    @Override
    public void add(List<Record> records) {
        for (var record : records) {
            var entry = find(record);
            if (entry.isEmpty()) {
                api.post(path(""), body(record), () -> find(record).isPresent());
            } else if (entry.get().path("ttl").asLong() != ttl(record)) {
                api.put(path("/" + entry.get().path("id").asText()), body(record));
            }
        }
    }

    @Override
    public void remove(List<Record> records) {
        for (var record : records) {
            find(record).ifPresent(it -> api.delete(path("/" + it.path("id").asText())));
        }
    }

    private Optional<JsonNode> find(Record record) {
        return entries("&name=" + encoded(record.getName().canonicalize().toString(true))).stream()
                .filter(entry -> record(entry).filter(record::equals).isPresent())
                .findFirst();
    }

    private List<JsonNode> entries(String filter) {
        var entries = new ArrayList<JsonNode>();
        for (int page = 1; ; page++) {
            var part = api.get(path("?per_page=" + PAGE_SIZE + "&page=" + page + filter));
            part.forEach(entries::add);
            if (part.size() < PAGE_SIZE) {
                return entries;
            }
        }
    }

    private String path(String rest) {
        return "/zones/" + zone + "/dns_records" + rest;
    }

    private static Map<String, Object> body(Record record) {
        var body = new LinkedHashMap<String, Object>();
        body.put("type", Type.string(record.getType()));
        body.put("name", record.getName().toString(true));
        body.put("ttl", ttl(record));
        if (record instanceof SRVRecord service) {
            body.put("data", data(service));
        } else {
            body.put("content", record.rdataToString().replaceFirst("\\.$", ""));
        }
        return body;
    }

    private static Map<String, Object> data(SRVRecord record) {

        var data = new LinkedHashMap<String, Object>();

        data.put("priority", record.getPriority());
        data.put("weight", record.getWeight());
        data.put("port", record.getPort());
        data.put("target", record.getTarget().toString(true));
        return data;
    }

    /** Such APIs support no TTL below one minute, except "automatic". */
    private static long ttl(Record record) {
        return record.getTTL() < MIN_TTL ? AUTOMATIC_TTL : record.getTTL();
    }

    /** Empty for an unsupported or unparsable record. */
    private static Optional<Record> record(JsonNode entry) {
        var type = Type.value(entry.path("type").asText());
        var name = NodeRecords.name(entry.path("name").asText());
        var data = entry.path("data");
        try {
            return switch (type) {
                case Type.A, Type.AAAA, Type.CNAME ->
                    Optional.of(Record.fromString(
                            name,
                            type,
                            DClass.IN,
                            entry.path("ttl").asLong(),
                            new Tokenizer(entry.path("content").asText()),
                            Name.root));
                case Type.SRV ->
                    Optional.of(new SRVRecord(
                            name,
                            DClass.IN,
                            entry.path("ttl").asLong(),
                            data.path("priority").asInt(),
                            data.path("weight").asInt(),
                            data.path("port").asInt(),
                            NodeRecords.name(data.path("target").asText())));
                default -> Optional.empty();
            };
        } catch (TextParseException _) {
            return Optional.empty();
        } catch (java.io.IOException _) {
            return Optional.empty();
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
