package turtlelab.labctl.lab;

/** The template of a new {@code lab.yaml}, with all keys explained. */
public final class LabFileTemplate {

    private static final String TEXT = """
            # The lab that `labctl up` creates. Commented-out keys show their defaults:
            # remove the # to change one. An existing lab keeps the values it was created
            # with: run `labctl down` before you change it.

            # How many nodes: 1, 3, 5 or 7. Or their names: [athens, berlin, cairo]
            nodes: %d

            # Where they run: local (processes), netns, docker, vagrant or cloud
            #driver: local

            # What Vagrant's machines boot: a name, or { url: URL } of a .box file or a catalog
            #box: centos/stream10

            # What they run: turtled, the installed etcd, or a release such as etcd@3.6
            #engine: turtled

            # Whether all ports require mutual TLS; labctl issues the certificates
            #tls: false

            # Java heap of each turtled
            #heap: 256m

            # The same on all nodes
            #ports: { client: 2379, peer: 2380 }

            # A unique cluster token keeps labs on the same addresses apart
            #token: etcd-cluster

            # Flags of etcd for all nodes, such as { quota-backend-bytes: 16M, log-level: debug }
            #settings: {}

            # If the default addresses are in use, replace the nodes above by these. Addresses
            # count up from the first node's.
            #nodes:
            #  - { name: turtle1, local: 127.0.1.2 }
            #  - turtle2
            #  - turtle3
            """;

    private LabFileTemplate() {}

    /** The file for this many nodes. */
    public static String text(int nodes) {
        return TEXT.formatted(nodes);
    }

    /** The file for this many nodes on this driver. */
    public static String text(int nodes, String driver) {
        return text(nodes).replace("#driver: local", "driver: " + driver);
    }
}
