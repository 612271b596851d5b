package turtlelab.common.base;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The programs that {@code .ci/components} downloads. A test is skipped without them. */
public final class RealComponents {
    private RealComponents() {}

    /** The folder of etcd, etcdctl and etcdutl 3.5. */
    public static Path etcd35() {
        return folder("etcd-3.5");
    }

    /** The folder of kube-apiserver, kubeadm and kubectl. */
    public static Path kubernetes() {
        return folder("kubernetes");
    }

    private static Path folder(String name) {
        var folder = System.getProperty("component." + name, "");
        var reason = "skipped: needs %s, which `.ci/full %1$s` provides".formatted(name);
        if (folder.isEmpty()) {
            System.out.println(reason);
        }
        assumeTrue(!folder.isEmpty(), reason);
        return Path.of(folder);
    }
}
