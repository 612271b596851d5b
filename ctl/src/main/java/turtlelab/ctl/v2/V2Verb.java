package turtlelab.ctl.v2;

import java.util.List;
import java.util.Optional;
import turtlelab.ctl.flag.FlagSpec;
import turtlelab.ctl.v2.auth.AuthCommands;
import turtlelab.ctl.v2.auth.RoleCommands;
import turtlelab.ctl.v2.auth.UserCommands;
import turtlelab.ctl.v2.backup.BackupCommand;
import turtlelab.ctl.v2.call.Call;
import turtlelab.ctl.v2.key.ExecWatchCommand;
import turtlelab.ctl.v2.key.KeyCommands;
import turtlelab.ctl.v2.key.WatchCommand;
import turtlelab.ctl.v2.member.ClusterHealth;
import turtlelab.ctl.v2.member.MemberCommands;

/**
 * The v2 commands, with their names, flags and actions.
 */
public enum V2Verb {
    BACKUP(
            "backup",
            "",
            call -> new BackupCommand(call).run(),
            FlagSpec.text("data-dir", "data dir of a stopped turtled"),
            FlagSpec.text("wal-dir", "WAL dir, if outside the data dir"),
            FlagSpec.text("backup-dir", "destination; must be empty or absent"),
            FlagSpec.text("backup-wal-dir", "destination of the WAL"),
            FlagSpec.onOff("with-v3", "include v3 keys (always on)")),
    CLUSTER_HEALTH(
            "cluster-health",
            "",
            call -> new ClusterHealth(call).look(),
            FlagSpec.onOff("forever", "check every 10 seconds until interrupted").or('f'),
            FlagSpec.onOff("verbose", "print how many more members may fail")),
    GET("get", "KEY", call -> new KeyCommands(call).get(), Own.SORT, Own.QUORUM),
    SET(
            "set",
            "KEY [VALUE]",
            call -> new KeyCommands(call).set(),
            Own.TTL,
            FlagSpec.text("swap-with-value", "only when this is its value"),
            FlagSpec.number("swap-with-index", "only when this is its modified index")),
    MK(
            "mk",
            "KEY [VALUE]",
            call -> new KeyCommands(call).mk(),
            FlagSpec.onOff("in-order", "create an in-order key in this directory"),
            Own.TTL),
    UPDATE("update", "KEY [VALUE]", call -> new KeyCommands(call).update(), Own.TTL),
    MKDIR("mkdir", "DIR", call -> new KeyCommands(call).mkdir(), Own.TTL),
    SETDIR("setdir", "DIR", call -> new KeyCommands(call).setdir(), Own.TTL),
    UPDATEDIR("updatedir", "DIR", call -> new KeyCommands(call).updatedir(), Own.TTL),
    RM(
            "rm",
            "KEY",
            call -> new KeyCommands(call).rm(),
            FlagSpec.onOff("dir", "remove an empty directory too"),
            FlagSpec.onOff("recursive", "remove all child keys too").or('r'),
            FlagSpec.text("with-value", "only when this is its value"),
            FlagSpec.number("with-index", "only when this is its modified index")),
    RMDIR("rmdir", "DIR", call -> new KeyCommands(call).rmdir()),
    LS(
            "ls",
            "[DIR]",
            call -> new KeyCommands(call).ls(),
            Own.SORT,
            Own.RECURSIVE,
            new FlagSpec("p", FlagSpec.NO_LETTER, FlagSpec.Kind.SWITCH, "append / to directories"),
            Own.QUORUM),
    WATCH(
            "watch",
            "KEY",
            call -> new WatchCommand(call).run(),
            FlagSpec.onOff("forever", "all changes until interrupted, not only one").or('f'),
            Own.AFTER_INDEX,
            Own.RECURSIVE),
    EXEC_WATCH(
            "exec-watch",
            "KEY [--] COMMAND [ARGUMENT]...",
            call -> new ExecWatchCommand(call).run(),
            Own.AFTER_INDEX,
            Own.RECURSIVE),
    MEMBER_LIST("member list", "", call -> new MemberCommands(call).list()),
    MEMBER_ADD("member add", "NAME PEER_URL", call -> new MemberCommands(call).add()),
    MEMBER_REMOVE("member remove", "ID", call -> new MemberCommands(call).remove()),
    MEMBER_UPDATE("member update", "ID PEER_URLS", call -> new MemberCommands(call).update()),
    USER_ADD("user add", "NAME[:PASSWORD]", call -> new UserCommands(call).add()),
    USER_GET("user get", "NAME", call -> new UserCommands(call).get()),
    USER_LIST("user list", "", call -> new UserCommands(call).list()),
    USER_REMOVE("user remove", "NAME", call -> new UserCommands(call).remove()),
    USER_GRANT("user grant", "NAME", call -> new UserCommands(call).grant(), Own.ROLES),
    USER_REVOKE("user revoke", "NAME", call -> new UserCommands(call).revoke(), Own.ROLES),
    USER_PASSWD("user passwd", "NAME", call -> new UserCommands(call).passwd()),
    ROLE_ADD("role add", "NAME", call -> new RoleCommands(call).add()),
    ROLE_GET("role get", "NAME", call -> new RoleCommands(call).get()),
    ROLE_LIST("role list", "", call -> new RoleCommands(call).list()),
    ROLE_REMOVE("role remove", "NAME", call -> new RoleCommands(call).remove()),
    ROLE_GRANT("role grant", "NAME", call -> new RoleCommands(call).grant(), Own.rights()),
    ROLE_REVOKE("role revoke", "NAME", call -> new RoleCommands(call).revoke(), Own.rights()),
    AUTH_ENABLE("auth enable", "", call -> new AuthCommands(call).enable()),
    AUTH_DISABLE("auth disable", "", call -> new AuthCommands(call).disable());

    private final String words;
    private final String arguments;
    private final Action action;
    private final List<FlagSpec> flags;

    V2Verb(String words, String arguments, Action action, FlagSpec... flags) {
        this.words = words;
        this.arguments = arguments;
        this.action = action;
        this.flags = List.of(flags);
    }

    /** What a command does. */
    private interface Action {
        void run(Call call) throws InterruptedException;
    }

    /**
 * The command's name, of one or two words.
 */
    public String words() {
        return words;
    }

    /** What it takes besides flags, for the help. */
    public String arguments() {
        return arguments;
    }

    public List<FlagSpec> flags() {
        return flags;
    }

    /**
 * The number of words in its name.
 */
    int size() {
        return words.indexOf(' ') < 0 ? 1 : 2;
    }

    void run(Call call) throws InterruptedException {
        action.run(call);
    }

    /**
 * Finds the command that these arguments begin with.
 */
    public static Optional<V2Verb> of(List<String> words) {
        var called = String.join(" ", words) + " ";
        for (var verb : values()) {
            if (called.startsWith(verb.words + " ")) return Optional.of(verb);
        }
        return Optional.empty();
    }

    /**
 * Returns the subcommands of a group, such as {@code member}.
 */
    public static List<V2Verb> group(String word) {
        return List.of(values()).stream().filter(it -> it.words.startsWith(word + " ")).toList();
    }

    /** Flags of several commands. */
    private static final class Own {
        static final FlagSpec TTL = FlagSpec.number("ttl", "seconds to live");
        static final FlagSpec SORT = FlagSpec.onOff("sort", "sort by key");
        static final FlagSpec QUORUM =
                FlagSpec.onOff("quorum", "require a quorum read").or('q');
        static final FlagSpec RECURSIVE = FlagSpec.onOff("recursive", "include all child keys").or('r');
        static final FlagSpec AFTER_INDEX =
                FlagSpec.number("after-index", "begin with the first change after this index");
        static final FlagSpec ROLES = FlagSpec.texts("roles", "roles, separated by commas");

        static FlagSpec[] rights() {
            return new FlagSpec[] {
                FlagSpec.text("path", "a key, or a prefix: /dir/*"),
                FlagSpec.onOff("read", "read-only access"),
                FlagSpec.onOff("write", "write-only access"),
                FlagSpec.onOff("readwrite", "read and write access"),
                FlagSpec.onOff("rw", "alias of --readwrite"),
            };
        }
    }
}
