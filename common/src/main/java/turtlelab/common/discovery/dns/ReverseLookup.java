package turtlelab.common.discovery.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A lookup of all names of an address; the JDK returns only the first. May block. */
public final class ReverseLookup {
    /** When this property is set, the JDK resolves from that file and never asks DNS. */
    private static final String HOSTS_FILE = "jdk.net.hosts.file";

    private ReverseLookup() {}

    /** Whether the system's resolver, the hosts file or a PTR record has a matching name. */
    public static boolean anyNameMatches(InetAddress address, Predicate<String> matches) {
        return matches.test(address.getCanonicalHostName())
                || aliases(address).anyMatch(matches)
                || (System.getProperty(HOSTS_FILE) == null
                        && NameServerOverride.dns().names(address).stream().anyMatch(matches));
    }

    private static Stream<String> aliases(InetAddress address) {
        var file = Path.of(System.getProperty(HOSTS_FILE, "/etc/hosts"));
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+", -1)))
                    .filter(fields ->
                            DnsJavaResolver.canonical(fields.getFirst()).equals(address.getHostAddress()))
                    .flatMap(fields -> fields.stream().skip(1));
        } catch (IOException _) { // a machine need not have a hosts file
            return Stream.empty();
        }
    }
}
