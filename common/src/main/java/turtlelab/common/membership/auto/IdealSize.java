package turtlelab.common.membership.auto;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The target cluster size. Three keys can set it and the newest valid one applies; an invalid newer
 * value is ignored and reported.
 *
 * @param wanted at least 1
 * @param key the key that set it; empty for the default
 * @param error the error in a newer, invalid key
 * @param asRead the keys' revisions, so that an older size never overwrites a newer one
 */
public record IdealSize(int wanted, String key, Optional<String> error, List<PlanAction.Unchanged> asRead) {
    /** mgmt's default. */
    public static final int DEFAULT = 5;

    /** mgmt used 16 bits and truncated larger numbers. */
    public static final int MAX_SIZE = 65_535;

    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]{1,18}");
    private static final Set<String> KEYS =
            Set.of(AutoClusterKeys.SIZE, AutoClusterKeys.SIZE_2016, AutoClusterKeys.SIZE_2018);

    /** Determines the size from the keys of automatic clustering. */
    public static IdealSize among(List<StoredKey> stored) {
        var newestFirst = stored.stream()
                .filter(it -> KEYS.contains(it.key()))
                .sorted(Comparator.comparingLong(StoredKey::modified).reversed())
                .toList();
        var asRead = KEYS.stream().sorted().map(key -> asRead(key, newestFirst)).toList();
        var error = Optional.<String>empty();
        for (var entry : newestFirst) {
            var validationError = validationError(entry.value());
            if (validationError.isEmpty()) {
                var wanted = Integer.parseInt(entry.value().strip());
                return new IdealSize(wanted, entry.key(), error, asRead);
            }
            if (error.isEmpty()) {
                error = Optional.of("%s: %s".formatted(entry.key(), validationError.get()));
            }
        }
        return new IdealSize(DEFAULT, "", error, asRead);
    }

    private static PlanAction.Unchanged asRead(String key, List<StoredKey> stored) {
        var modified = stored.stream()
                .filter(it -> it.key().equals(key))
                .mapToLong(StoredKey::modified)
                .findFirst();
        return new PlanAction.Unchanged(key, modified.orElse(0));
    }

    /** The reason why the text is not a valid size; empty if it is valid. */
    public static Optional<String> validationError(String text) {
        var number = text.strip();
        if (!NUMBER.matcher(number).matches()) {
            return Optional.of("\"%s\" is not a number of members: use 1 to %d"
                    .formatted(number.length() > 40 ? number.substring(0, 40) : number, MAX_SIZE));
        }
        var size = Long.parseLong(number);
        if (size == 0) {
            return Optional.of("0 members would end the cluster: use 1 to %d, or stop the hosts".formatted(MAX_SIZE));
        }
        return size < 0 || size > MAX_SIZE
                ? Optional.of("%d members are not possible: use 1 to %d".formatted(size, MAX_SIZE))
                : Optional.empty();
    }

    /** A warning if the size is allowed but unwise. */
    public Optional<String> hint() {
        return hint(wanted);
    }

    /** The same warning for any size. */
    public static Optional<String> hint(int size) {
        if (size == 2) {
            return Optional.of("2 members are worse than 1: the failure of either stops the cluster; use 3");
        }
        return size % 2 == 0
                ? Optional.of("%d members survive no more failures than %d".formatted(size, size - 1))
                : Optional.empty();
    }

    /** Whether the leader has yet to record it as the accepted size. */
    boolean isPending() {
        return !key.isEmpty() && !key.equals(AutoClusterKeys.SIZE);
    }
}
