package turtlelab.etcdctl.v2;

import java.util.List;
import java.util.Optional;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.v2.auth.V2AuthCommands;
import turtlelab.etcdctl.v2.auth.V2RoleCommands;
import turtlelab.etcdctl.v2.auth.V2UserCommands;
import turtlelab.etcdctl.v2.backup.BackupCommand;
import turtlelab.etcdctl.v2.client.V2Invocation;
import turtlelab.etcdctl.v2.key.ExecWatchCommand;
import turtlelab.etcdctl.v2.key.V2KeyCommands;
import turtlelab.etcdctl.v2.key.V2WatchCommand;
import turtlelab.etcdctl.v2.member.ClusterHealthCommand;
import turtlelab.etcdctl.v2.member.V2MemberCommands;

/** The v2 commands, with their names, flags and actions. */
public enum V2Subcommand {
    BACKUP(
            "backup",
            "",
            v2Invocation -> new BackupCommand(v2Invocation).run(),
            FlagSpec.text("data-dir", "data dir of a stopped turtled"),
            FlagSpec.text("wal-dir", "WAL dir, if outside the data dir"),
            FlagSpec.text("backup-dir", "destination; must be empty or absent"),
            FlagSpec.text("backup-wal-dir", "destination of the WAL"),
            FlagSpec.onOff("with-v3", "include v3 keys (always on)")),
    CLUSTER_HEALTH(
            "cluster-health",
            "",
            v2Invocation -> new ClusterHealthCommand(v2Invocation).run(),
            FlagSpec.onOff("forever", "check every 10 seconds until interrupted")
                    .or('f'),
            FlagSpec.onOff("verbose", "print how many more members may fail")),
    GET("get", "KEY", v2Invocation -> new V2KeyCommands(v2Invocation).get(), Shared.SORT, Shared.QUORUM),
    SET(
            "set",
            "KEY [VALUE]",
            v2Invocation -> new V2KeyCommands(v2Invocation).set(),
            Shared.TTL,
            FlagSpec.text("swap-with-value", "only when this is its value"),
            FlagSpec.number("swap-with-index", "only when this is its modified index")),
    MK(
            "mk",
            "KEY [VALUE]",
            v2Invocation -> new V2KeyCommands(v2Invocation).mk(),
            FlagSpec.onOff("in-order", "create an in-order key in this directory"),
            Shared.TTL),
    UPDATE("update", "KEY [VALUE]", v2Invocation -> new V2KeyCommands(v2Invocation).update(), Shared.TTL),
    MKDIR("mkdir", "DIR", v2Invocation -> new V2KeyCommands(v2Invocation).mkdir(), Shared.TTL),
    SETDIR("setdir", "DIR", v2Invocation -> new V2KeyCommands(v2Invocation).setdir(), Shared.TTL),
    UPDATEDIR("updatedir", "DIR", v2Invocation -> new V2KeyCommands(v2Invocation).updatedir(), Shared.TTL),
    RM(
            "rm",
            "KEY",
            v2Invocation -> new V2KeyCommands(v2Invocation).rm(),
            FlagSpec.onOff("dir", "remove an empty directory too"),
            FlagSpec.onOff("recursive", "remove all child keys too").or('r'),
            FlagSpec.text("with-value", "only when this is its value"),
            FlagSpec.number("with-index", "only when this is its modified index")),
    RMDIR("rmdir", "DIR", v2Invocation -> new V2KeyCommands(v2Invocation).rmdir()),
    LS(
            "ls",
            "[DIR]",
            v2Invocation -> new V2KeyCommands(v2Invocation).ls(),
            Shared.SORT,
            Shared.RECURSIVE,
            new FlagSpec("p", FlagSpec.NO_LETTER, FlagSpec.Kind.SWITCH, "append / to directories"),
            Shared.QUORUM),
    WATCH(
            "watch",
            "KEY",
            v2Invocation -> new V2WatchCommand(v2Invocation).run(),
            FlagSpec.onOff("forever", "all changes until interrupted, not only one")
                    .or('f'),
            Shared.AFTER_INDEX,
            Shared.RECURSIVE),
    EXEC_WATCH(
            "exec-watch",
            "KEY [--] COMMAND [ARGUMENT]...",
            v2Invocation -> new ExecWatchCommand(v2Invocation).run(),
            Shared.AFTER_INDEX,
            Shared.RECURSIVE),
    MEMBER_LIST("member list", "", v2Invocation -> new V2MemberCommands(v2Invocation).list()),
    MEMBER_ADD("member add", "NAME PEER_URL", v2Invocation -> new V2MemberCommands(v2Invocation).add()),
    MEMBER_REMOVE("member remove", "ID", v2Invocation -> new V2MemberCommands(v2Invocation).remove()),
    MEMBER_UPDATE("member update", "ID PEER_URLS", v2Invocation -> new V2MemberCommands(v2Invocation).update()),
    USER_ADD("user add", "NAME[:PASSWORD]", v2Invocation -> new V2UserCommands(v2Invocation).add()),
    USER_GET("user get", "NAME", v2Invocation -> new V2UserCommands(v2Invocation).get()),
    USER_LIST("user list", "", v2Invocation -> new V2UserCommands(v2Invocation).list()),
    USER_REMOVE("user remove", "NAME", v2Invocation -> new V2UserCommands(v2Invocation).remove()),
    USER_GRANT("user grant", "NAME", v2Invocation -> new V2UserCommands(v2Invocation).grant(), Shared.ROLES),
    USER_REVOKE("user revoke", "NAME", v2Invocation -> new V2UserCommands(v2Invocation).revoke(), Shared.ROLES),
    USER_PASSWD("user passwd", "NAME", v2Invocation -> new V2UserCommands(v2Invocation).passwd()),
    ROLE_ADD("role add", "NAME", v2Invocation -> new V2RoleCommands(v2Invocation).add()),
    ROLE_GET("role get", "NAME", v2Invocation -> new V2RoleCommands(v2Invocation).get()),
    ROLE_LIST("role list", "", v2Invocation -> new V2RoleCommands(v2Invocation).list()),
    ROLE_REMOVE("role remove", "NAME", v2Invocation -> new V2RoleCommands(v2Invocation).remove()),
    ROLE_GRANT("role grant", "NAME", v2Invocation -> new V2RoleCommands(v2Invocation).grant(), Shared.permissions()),
    ROLE_REVOKE("role revoke", "NAME", v2Invocation -> new V2RoleCommands(v2Invocation).revoke(), Shared.permissions()),
    AUTH_ENABLE("auth enable", "", v2Invocation -> new V2AuthCommands(v2Invocation).enable()),
    AUTH_DISABLE("auth disable", "", v2Invocation -> new V2AuthCommands(v2Invocation).disable());

    private final String words;
    private final String arguments;
    private final Action action;
    private final List<FlagSpec> flags;

    V2Subcommand(String words, String arguments, Action action, FlagSpec... flags) {
        this.words = words;
        this.arguments = arguments;
        this.action = action;
        this.flags = List.of(flags);
    }

    /** What a command does. */
    private interface Action {
        void run(V2Invocation v2Invocation) throws InterruptedException;
    }

    /** The command's name, of one or two words. */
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

    /** The number of words in its name. */
    int size() {
        return words.indexOf(' ') < 0 ? 1 : 2;
    }

    void run(V2Invocation v2Invocation) throws InterruptedException {
        action.run(v2Invocation);
    }

    /** Finds the command that these arguments begin with. */
    public static Optional<V2Subcommand> of(List<String> words) {
        var called = String.join(" ", words) + " ";
        for (var command : values()) {
            if (called.startsWith(command.words + " ")) return Optional.of(command);
        }
        return Optional.empty();
    }

    /** Returns the subcommands of a group, such as {@code member}. */
    public static List<V2Subcommand> group(String word) {
        return List.of(values()).stream()
                .filter(it -> it.words.startsWith(word + " "))
                .toList();
    }

    /** Flags of several commands. */
    private static final class Shared {
        static final FlagSpec TTL = FlagSpec.number("ttl", "seconds to live");
        static final FlagSpec SORT = FlagSpec.onOff("sort", "sort by key");
        static final FlagSpec QUORUM =
                FlagSpec.onOff("quorum", "require a quorum read").or('q');
        static final FlagSpec RECURSIVE =
                FlagSpec.onOff("recursive", "include all child keys").or('r');
        static final FlagSpec AFTER_INDEX =
                FlagSpec.number("after-index", "begin with the first change after this index");
        static final FlagSpec ROLES = FlagSpec.texts("roles", "roles, separated by commas");

        static FlagSpec[] permissions() {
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
