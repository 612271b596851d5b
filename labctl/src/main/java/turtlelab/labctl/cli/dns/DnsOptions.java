package turtlelab.labctl.cli.dns;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.TSIG;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.labctl.cli.support.DurationConverter;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.dns.DefaultNameServer;
import turtlelab.labctl.dns.DnsRegistration;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.provider.CloudDnsProvider;
import turtlelab.labctl.dns.provider.DnsProvider;
import turtlelab.labctl.dns.provider.Rfc2136Provider;

/** The options that select the domain, the name server and the DNS provider. */
public final class DnsOptions {
    /** Where {@code labctl dns serve} listens. */
    public static final String DEFAULT_SERVER = DnsRegistration.DEFAULT_SERVER;

    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

    /** The kind of provider that hosts the records. */
    enum ProviderKind {
        server,
        cloudflare
    }

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            defaultValue = "lab.test",
            description = "The domain (default: ${DEFAULT-VALUE}).")
    private String domain = "lab.test";

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            defaultValue = DEFAULT_SERVER,
            description = "The name server to query and update (default: ${DEFAULT-VALUE});"
                    + " 'system' uses this machine's resolver.")
    private String server = DEFAULT_SERVER;

    @Option(
            names = "--key",
            paramLabel = "NAME:SECRET",
            description = "TSIG key (hmac-sha256, base64) that signs updates.")
    private @Nullable String key;

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            defaultValue = "server",
            description = "The DNS provider: ${COMPLETION-CANDIDATES}."
                    + " Cloudflare credentials are read from LABCTL_DNS_TOKEN, or LABCTL_DNS_EMAIL and LABCTL_DNS_KEY.")
    private ProviderKind providerKind = ProviderKind.server;

    @Option(
            names = "--api",
            paramLabel = "URL",
            defaultValue = "https://api.cloudflare.com/client/v4",
            description = "The Cloudflare API (default: ${DEFAULT-VALUE}).")
    private String api = "";

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            converter = DurationConverter.WholeSeconds.class,
            defaultValue = "5s",
            description = "How long resolvers may cache records (default: ${DEFAULT-VALUE}).")
    private long ttl = 5;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** The domain, without a trailing dot. */
    public String domain() {
        var text = domain.replaceAll("\\.$", "");
        NodeRecords.name(text);
        return text;
    }

    public long ttl() {
        if (ttl < 1 || ttl > 86_400) {
            throw OptionValues.invalid("--ttl %d: use 1 to 86400 seconds".formatted(ttl));
        }
        return ttl;
    }

    /** The name server: {@code HOST:PORT} or {@code system}. */
    public String server() {
        return resolve(Objects.requireNonNull(command), "--server", server);
    }

    /** The value of an address option. A default may move to another port; what the user has typed never does. */
    static String resolve(CommandSpec command, String option, String value) {
        return command.commandLine().getParseResult().hasMatchedOption(option)
                ? value
                : DefaultNameServer.resolve(value);
    }

    /** A resolver that queries from the given local address, or from any. */
    public Dns dns(Optional<String> from) {
        return server.equals("system")
                ? DnsJavaResolver.system()
                : DnsJavaResolver.at(OptionValues.address("--server", server()), from, QUERY_TIMEOUT);
    }

    /** The provider that hosts the records. */
    public DnsProvider provider(SessionMixin run) {
        return switch (providerKind) {
            case server ->
                new Rfc2136Provider(OptionValues.address("--server", server()), NodeRecords.name(domain()), tsig());
            case cloudflare ->
                CloudDnsProvider.open(
                        account(run.session().environment()),
                        domain(),
                        run.session().context().time());
        };
    }

    private CloudDnsProvider.Account account(Map<String, String> environment) {
        var token = credential(environment, "LABCTL_DNS_TOKEN");
        if (!token.isEmpty()) {
            return CloudDnsProvider.Account.withToken(api, token);
        }
        var email = credential(environment, "LABCTL_DNS_EMAIL");
        var globalKey = credential(environment, "LABCTL_DNS_KEY");
        if (email.isEmpty() || globalKey.isEmpty()) {
            throw OptionValues.invalid("set LABCTL_DNS_TOKEN to an API token that may edit the zone's records,"
                    + " or LABCTL_DNS_EMAIL and LABCTL_DNS_KEY to the account's credentials");
        }
        return new CloudDnsProvider.Account(api, email, globalKey);
    }

    /** The HTTP client would quote an invalid header value in its exception. */
    private static String credential(Map<String, String> environment, String variable) {
        var value = environment.getOrDefault(variable, "").strip();
        if (!value.matches("\\p{Graph}*")) {
            throw OptionValues.invalid(variable + ": use printable ASCII characters without spaces");
        }
        return value;
    }

    private Optional<TSIG> tsig() {
        if (key == null) {
            return Optional.empty();
        }
        var parts = key.split(":", 2);
        try {
            return Optional.of(new TSIG(TSIG.HMAC_SHA256, parts[0], parts[1]));
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException _) {
            throw OptionValues.invalid("--key: use NAME:SECRET with a secret in base64");
        }
    }
}
