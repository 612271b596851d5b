package turtlelab.features;

import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.Suite;
import turtlelab.features.fixture.MavenRunHooks;

/**
 * A second run of all scenarios against real etcd, in a parallel process, which shows that they
 * test etcd's behaviour and not our implementation. {@code -Doracle.skip} skips it.
 */
@Suite
public class OracleIT extends AcceptanceIT {

    private static final String REPORT = "serenity.outputDirectory";

    @BeforeSuite
    static void onTheRealEtcd() {
        if (Boolean.getBoolean("oracle.skip")) {
            System.setProperty(MavenRunHooks.SKIP_REASON, "oracle.skip is set");
        } else if (System.getProperty("lab.engine", "").equals("etcd")) {
            System.setProperty(MavenRunHooks.SKIP_REASON, "all scenarios run on etcd already");
        }
        System.setProperty("lab.engine", "etcd");
        System.setProperty(REPORT, System.getProperty(REPORT, "target/site/serenity") + "-etcd");
    }
}
