package turtlelab.labctl.cli;

import picocli.CommandLine.Command;

/** The help entry of {@code labctl etcdutl}; {@link Labctl} passes its arguments on unparsed. */
@Command(
        name = EtcdutlCommand.NAME,
        header = "Run etcdutl commands on snapshot files.",
        description = "It reads snapshots of turtled and etcd, and restores them for turtled.",
        footer = {"%nExamples:", "  labctl etcdutl snapshot status backup.db", "  labctl etcdutl hashkv backup.db"})
final class EtcdutlCommand {
    static final String NAME = "etcdutl";

    private EtcdutlCommand() {}
}
