package turtlelab.node.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import turtlelab.node.differential.OracleEtcdctl;

/** A dump of everything that root can see in a cluster, taken with etcd's own etcdctl. */
record ClusterDump(OracleEtcdctl etcdctl) {
    static final String ROOT = " --user root:pw";

    /** Runs a command that must succeed. */
    String run(String args) throws Exception {
        var printed = etcdctl.run(args + ROOT, "");
        assertThat(printed.contains("\nexit ")).as(() -> args + ": " + printed).isFalse();
        return printed;
    }

    long revision() throws Exception {
        return new JsonMapper()
                .readTree(run("get none -w json"))
                .at("/header/revision")
                .asLong();
    }

    /**
     * Dumps keys now and at the compacted revision, which it verifies, then leases and accounts.
     */
    List<String> take(long compacted) throws Exception {
        var parts = new ArrayList<>(List.of("revision " + revision(), keys(0), keys(compacted)));
        assertThat(etcdctl.run("get none --rev " + (compacted - 1) + ROOT, "")).contains("compacted");
        parts.add(new TreeSet<>(run("lease list").lines().toList()).toString());
        var lease = new JsonMapper().readTree(run("lease timetolive 1 --keys -w json"));
        parts.add(lease.get("granted-ttl") + " s, keys: " + lease.get("keys").size());
        parts.addAll(List.of(run("user list"), run("user get ada"), run("role get reader")));
        assertThat(etcdctl.run("put k/0 x --user ada:secret", "")).contains("permission denied");
        return parts;
    }

    private String keys(long revision) throws Exception {
        var json = run("get k --prefix -w json --rev " + revision);
        return json.substring(json.indexOf("\"kvs\""));
    }
}
