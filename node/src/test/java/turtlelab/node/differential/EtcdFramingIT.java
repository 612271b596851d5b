package turtlelab.node.differential;

import java.nio.file.Path;
import turtlelab.common.fixture.NeedsEtcd;

/** Tests that real etcd frames its responses as {@link HttpFramingIT} expects of a node. */
@NeedsEtcd
class EtcdFramingIT extends HttpFramingIT {
    @Override
    OracleServer start(Path folder) throws Exception {
        return OracleServer.startEtcd(folder);
    }
}
