package turtlelab.common.membership.auto;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The content of the automatic clustering keys at one revision.
 *
 * @param volunteers sorted by name, without revoked hosts
 * @param nominated by host, the peer URLs of its member
 * @param flags the per-host flags
 * @param paused the reason if changes are paused
 * @param lastEntry number of the newest decision, 0 if there is none
 */
public record AutoClusterState(
        List<Volunteer> volunteers,
        Map<String, List<String>> nominated,
        HostFlags flags,
        IdealSize size,
        Optional<String> paused,
        long lastEntry) {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\s]+");

    public AutoClusterState {
        volunteers = volunteers.stream()
                .sorted(Comparator.comparing(Volunteer::name))
                .toList();
        nominated = Map.copyOf(nominated);
    }

    /**
     * The flags and counters recorded for hosts.
     *
     * @param starting nominated hosts whose start lease has not expired
     * @param flaps the number of recent failures per host
     */
    public record HostFlags(
            Set<String> revoked, Set<String> starting, Set<String> penalised, Map<String, Integer> flaps) {
        public HostFlags {
            revoked = Set.copyOf(revoked);
            starting = Set.copyOf(starting);
            penalised = Set.copyOf(penalised);
            flaps = Map.copyOf(flaps);
        }

        public int flapsOf(String host) {
            return flaps.getOrDefault(host, 0);
        }
    }

    /** Reads all keys under {@link AutoClusterKeys#MGMT} and {@link AutoClusterKeys#OWN}. */
    public static AutoClusterState of(List<StoredKey> stored) {
        var zones = values(stored, AutoClusterKeys.ZONE);
        var revoked = values(stored, AutoClusterKeys.REVOKED).keySet();
        var volunteers = new ArrayList<Volunteer>();
        for (var entry : stored) {
            var host = host(entry, AutoClusterKeys.VOLUNTEER);
            if (host.isPresent() && !revoked.contains(host.get())) {
                var zone = zones.getOrDefault(host.get(), "");
                var urls = urls(entry.value());
                volunteers.add(new Volunteer(host.get(), urls, zone, entry.created()));
            }
        }
        var nominated = new HashMap<String, List<String>>();
        values(stored, AutoClusterKeys.NOMINATED).forEach((host, urls) -> nominated.put(host, urls(urls)));
        return new AutoClusterState(
                volunteers,
                nominated,
                flags(stored, revoked),
                IdealSize.among(stored),
                stored.stream()
                        .filter(it -> it.key().equals(AutoClusterKeys.PAUSED))
                        .map(StoredKey::value)
                        .findFirst(),
                values(stored, AutoClusterKeys.LOG).keySet().stream()
                        .max(Comparator.naturalOrder())
                        .map(AutoClusterState::number)
                        .orElse(0L));
    }

    private static HostFlags flags(List<StoredKey> stored, Set<String> revoked) {
        var flaps = new HashMap<String, Integer>();
        values(stored, AutoClusterKeys.FLAPS)
                .forEach((host, text) -> flaps.put(host, (int) Math.min(number(text), 1_000)));
        return new HostFlags(
                revoked,
                values(stored, AutoClusterKeys.START).keySet(),
                values(stored, AutoClusterKeys.PENALTY).keySet(),
                flaps);
    }

    private static long number(String text) {
        return NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    private static Map<String, String> values(List<StoredKey> stored, String prefix) {
        var values = new HashMap<String, String>();
        for (var entry : stored) {
            host(entry, prefix).ifPresent(host -> values.put(host, entry.value()));
        }
        return values;
    }

    private static Optional<String> host(StoredKey entry, String prefix) {
        return entry.key().startsWith(prefix) && entry.key().length() > prefix.length()
                ? Optional.of(entry.key().substring(prefix.length()))
                : Optional.empty();
    }

    /** Splits at commas, semicolons and whitespace, as mgmt does. */
    public static List<String> urls(String text) {
        var urls = new HashSet<String>();
        for (var part : SEPARATOR.split(text, -1)) {
            if (!part.isEmpty()) {
                urls.add(part);
            }
        }
        return urls.stream().sorted().toList();
    }
}
