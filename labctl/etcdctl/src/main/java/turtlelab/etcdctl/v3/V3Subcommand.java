package turtlelab.etcdctl.v3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import turtlelab.etcdctl.flag.FlagSpec;

/** The v3 commands and their flags. */
public enum V3Subcommand {
    PUT(
            "put",
            FlagSpec.text("lease", "lease ID to attach, in hexadecimal"),
            FlagSpec.onOff("prev-kv", "print the previous key-value pair"),
            FlagSpec.onOff("ignore-value", "keep the value"),
            FlagSpec.onOff("ignore-lease", "keep the lease")),
    GET(
            "get",
            FlagSpec.text("consistency", "l (linearizable) or s (serializable)"),
            FlagSpec.text("order", "ASCEND or DESCEND"),
            FlagSpec.text("sort-by", "CREATE, KEY, MODIFY, VALUE or VERSION"),
            FlagSpec.number("limit", "maximum number of results"),
            FlagSpec.onOff("prefix", "all keys with this prefix"),
            FlagSpec.onOff("from-key", "all keys from this one on"),
            FlagSpec.number("rev", "as of this revision"),
            FlagSpec.number("min-create-rev", "minimum create revision"),
            FlagSpec.number("max-create-rev", "maximum create revision"),
            FlagSpec.number("min-mod-rev", "minimum modification revision"),
            FlagSpec.number("max-mod-rev", "maximum modification revision"),
            FlagSpec.onOff("count-only", "print only the count; needs -w fields"),
            FlagSpec.onOff("stream", "read in parts, with RangeStream"),
            FlagSpec.onOff("keys-only", "no values"),
            FlagSpec.onOff("print-value-only", "no keys")),
    DEL(
            "del",
            FlagSpec.onOff("prefix", "all keys with this prefix"),
            FlagSpec.onOff("prev-kv", "print the deleted key-value pairs"),
            FlagSpec.onOff("range", "accepted: KEY END is a range without it, too"),
            FlagSpec.onOff("from-key", "all keys from this one on")),
    TXN("txn", FlagSpec.onOff("interactive", "prompt for each part").or('i')),
    WATCH(
            "watch",
            FlagSpec.onOff("interactive", "read lines: watch KEY [END], progress")
                    .or('i'),
            FlagSpec.onOff("prefix", "all keys with this prefix"),
            FlagSpec.onOff("from-key", "all keys from this one on"),
            FlagSpec.number("rev", "from this revision on"),
            FlagSpec.onOff("prev-kv", "print the previous key-value pairs too"),
            FlagSpec.onOff("progress-notify", "request periodic progress notifications")),
    LEASE_GRANT("lease grant"),
    LEASE_REVOKE("lease revoke"),
    LEASE_TIME_TO_LIVE("lease timetolive", FlagSpec.onOff("keys", "list the attached keys")),
    LEASE_LIST("lease list"),
    LEASE_KEEP_ALIVE("lease keep-alive", FlagSpec.onOff("once", "renew once and exit")),
    LOCK("lock", FlagSpec.number("ttl", "session TTL in seconds (10)")),
    ELECT("elect", FlagSpec.onOff("listen", "observe who leads").or('l')),
    MEMBER_LIST("member list", FlagSpec.text("consistency", "l (linearizable) or s (the default)")),
    MEMBER_ADD(
            "member add",
            FlagSpec.text("peer-urls", "the new member's peer URLs, separated by commas"),
            FlagSpec.onOff("learner", "add as a non-voting learner")),
    MEMBER_REMOVE("member remove"),
    MEMBER_UPDATE("member update", FlagSpec.text("peer-urls", "the member's new peer URLs, separated by commas")),
    MEMBER_PROMOTE("member promote"),
    ENDPOINT_HEALTH("endpoint health", FlagSpec.onOff("cluster", "ask all members")),
    ENDPOINT_STATUS("endpoint status", FlagSpec.onOff("cluster", "ask all members")),
    ENDPOINT_HASHKV(
            "endpoint hashkv",
            FlagSpec.onOff("cluster", "ask all members"),
            FlagSpec.number("rev", "up to this revision; 0 for the newest")),
    COMPACTION("compaction", FlagSpec.onOff("physical", "wait until it is gone from disk")),
    ALARM_LIST("alarm list"),
    ALARM_DISARM("alarm disarm"),
    DEFRAG(
            "defrag",
            FlagSpec.onOff("cluster", "all members"),
            FlagSpec.text("data-dir", "refused: only a running member defragments its files")),
    SNAPSHOT_SAVE("snapshot save"),
    SNAPSHOT_STATUS("snapshot status"),
    SNAPSHOT_RESTORE(
            "snapshot restore",
            FlagSpec.text("name", "the member's name (default)"),
            FlagSpec.text("initial-cluster", "NAME=PEER_URL of all initial members"),
            FlagSpec.text("initial-cluster-token", "token of the new cluster (etcd-cluster)"),
            FlagSpec.text("initial-advertise-peer-urls", "the member's own peer URLs"),
            FlagSpec.text("data-dir", "data dir to create (NAME.etcd)"),
            FlagSpec.text("wal-dir", "WAL dir, if outside the data dir"),
            FlagSpec.onOff("skip-hash-check", "for a file without its checksum"),
            FlagSpec.number("initial-memory-map-size", "accepted"),
            FlagSpec.number("bump-revision", "increase the revision by this amount"),
            FlagSpec.onOff("mark-compacted", "mark it compacted, which cancels old watches")),
    MOVE_LEADER("move-leader"),
    DOWNGRADE_VALIDATE("downgrade validate"),
    DOWNGRADE_ENABLE("downgrade enable"),
    DOWNGRADE_CANCEL("downgrade cancel"),
    USER_ADD(
            "user add",
            FlagSpec.onOff("interactive", "ask twice; else read one line (true)"),
            FlagSpec.text("new-user-password", "the password"),
            FlagSpec.onOff("no-password", "for certificate authentication only")),
    USER_DELETE("user delete"),
    USER_GET("user get", FlagSpec.onOff("detail", "with the permissions of each role")),
    USER_LIST("user list"),
    USER_PASSWD("user passwd", FlagSpec.onOff("interactive", "ask twice; else read one line (true)")),
    USER_GRANT_ROLE("user grant-role"),
    USER_REVOKE_ROLE("user revoke-role"),
    ROLE_ADD("role add"),
    ROLE_DELETE("role delete"),
    ROLE_GET("role get"),
    ROLE_LIST("role list"),
    ROLE_GRANT_PERMISSION(
            "role grant-permission",
            FlagSpec.onOff("prefix", "all keys with this prefix"),
            FlagSpec.onOff("from-key", "all keys from this one on")),
    ROLE_REVOKE_PERMISSION(
            "role revoke-permission",
            FlagSpec.onOff("prefix", "all keys with this prefix"),
            FlagSpec.onOff("from-key", "all keys from this one on")),
    AUTH_ENABLE("auth enable"),
    AUTH_DISABLE("auth disable"),
    AUTH_STATUS("auth status"),
    MAKE_MIRROR(
            "make-mirror",
            FlagSpec.text("prefix", "only keys with this prefix"),
            FlagSpec.number("rev", "only changes from this revision on, no first copy"),
            FlagSpec.number("max-txn-ops", "most operations in one transaction (128)"),
            FlagSpec.text("dest-prefix", "prefix in the destination"),
            FlagSpec.onOff("no-dest-prefix", "strip the prefix in the destination"),
            FlagSpec.onOff("dest-insecure-transport", "--insecure-transport for the destination"),
            FlagSpec.text("dest-cacert", "--cacert for the destination"),
            FlagSpec.text("dest-cert", "--cert for the destination"),
            FlagSpec.text("dest-key", "--key for the destination"),
            FlagSpec.text("dest-user", "--user for the destination"),
            FlagSpec.text("dest-password", "--password for the destination")),
    CHECK_PERF(
            "check perf",
            FlagSpec.text("load", "s, m, l or xl (s)"),
            FlagSpec.text("prefix", "where it writes (/etcdctl-check-perf/)"),
            FlagSpec.onOff("auto-compact", "compact afterwards"),
            FlagSpec.onOff("auto-defrag", "defragment afterwards")),
    CHECK_DATASCALE(
            "check datascale",
            FlagSpec.text("load", "s, m, l or xl (s)"),
            FlagSpec.text("prefix", "where it writes (/etcdctl-check-datascale/)"),
            FlagSpec.onOff("auto-compact", "compact afterwards"),
            FlagSpec.onOff("auto-defrag", "defragment afterwards")),
    COMPLETION_BASH("completion bash", FlagSpec.onOff("no-descriptions", "accepted")),
    COMPLETION_ZSH("completion zsh", FlagSpec.onOff("no-descriptions", "accepted")),
    COMPLETION_FISH("completion fish", FlagSpec.onOff("no-descriptions", "accepted")),
    COMPLETION_POWERSHELL("completion powershell", FlagSpec.onOff("no-descriptions", "accepted")),
    VERSION("version");

    private final String words;
    private final List<FlagSpec> flags;

    V3Subcommand(String words, FlagSpec... flags) {
        this.words = words;
        this.flags = List.of(flags);
    }

    /** The command's name, of one or two words. */
    public String words() {
        return words;
    }

    public List<FlagSpec> flags() {
        return flags;
    }

    /** Whether it makes its own connections and goes on until it is interrupted. */
    boolean isLongLived() {
        return switch (this) {
            case WATCH, LOCK, ELECT, MAKE_MIRROR, CHECK_PERF, CHECK_DATASCALE -> true;
            default -> false;
        };
    }

    /** The number of words in its name. */
    int size() {
        return words.indexOf(' ') < 0 ? 1 : 2;
    }

    /** Finds the command that these arguments begin with. */
    public static Optional<V3Subcommand> of(List<String> words) {
        var called = String.join(" ", words) + " ";
        for (var command : values()) {
            if (called.startsWith(command.words + " ")) return Optional.of(command);
        }
        return Optional.empty();
    }

    /** Completes the command's words, each of which may be an unambiguous beginning. */
    public static List<String> complete(List<String> typed) {
        var words = new ArrayList<>(typed);
        int first = 0;
        if (!words.isEmpty()
                && "help".startsWith(words.getFirst())
                && !words.getFirst().isEmpty()) {
            words.set(first++, "help");
        }
        var group = "";
        for (int i = first;
                i < Math.min(words.size(), first + 2) && !words.get(i).isEmpty();
                i++) {
            var matches = new TreeSet<String>();
            for (var command : values()) {
                if (command.words.startsWith(group + words.get(i))) {
                    matches.add(command.words.substring(group.length()).split(" ", -1)[0]);
                }
            }
            if (matches.size() != 1) {
                break;
            }
            words.set(i, matches.first());
            group = matches.first() + " ";
        }
        return words;
    }
}
