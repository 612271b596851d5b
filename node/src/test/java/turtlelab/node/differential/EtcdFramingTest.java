package turtlelab.node.differential;

import java.nio.file.Path;
import turtlelab.common.base.ThoroughMode;

/** Tests that real etcd frames its responses as {@link HttpFramingTest} expects of a node. */
class EtcdFramingTest extends HttpFramingTest {
    @Override
    OracleServer start(Path folder) throws Exception {
        ThoroughMode.only("etcd does not change by itself");
        RealEtcd.assumeInstalled();
        return RealEtcd.start(folder);
    }
}
