package turtlelab.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.RealComponents;

/** HashKV gives etcd's number. */
class HashKvIT {
    @TempDir
    Path folder;

    @Test
    void threePutsHashAsInEveryEtcd() throws Exception {
        try (var node = OracleServer.startNode(folder);
                var ours = new ScriptGrpcClient(node.address())) {
            for (var put : List.of("key:'a' value:'1'", "key:'b' value:'2'", "key:'a' value:'3'")) {
                ours.unary("KV/Put", put);
            }

            assertThat(ours.unary("Maintenance/HashKV", "")).contains("hash: 2069675932", "hash_revision: 4");
        }
    }

    @Test
    @Tag(LongTags.ETCD_35)
    void aRandomHistoryWithCompactionsHashesAsInEtcd35() throws Exception {
        var program = RealComponents.etcd35().resolve("etcd").toString();
        try (var etcd = OracleServer.start(program, Files.createDirectory(folder.resolve("e")));
                var node = OracleServer.startNode(folder);
                var theirs = new ScriptGrpcClient(etcd.address());
                var ours = new ScriptGrpcClient(node.address())) {
            var random = new SplittableRandom(46);
            long revision = 1;
            for (int i = 0; i < 400; i++) {
                var key = "key:'k" + random.nextInt(3) + "'";
                var call = switch (random.nextInt(8)) {
                    case 0 ->
                        List.of("KV/Compact", "physical: true revision: " + Math.max(1, revision - random.nextInt(3)));
                    case 1 -> List.of("KV/DeleteRange", "key:'k' range_end:'l'");
                    case 2, 3 -> List.of("KV/DeleteRange", key);
                    default -> List.of("KV/Put", key + " value:'" + i + "'");
                };
                theirs.unary(call.getFirst(), call.getLast());
                ours.unary(call.getFirst(), call.getLast());
                revision = Long.parseLong(ours.unary("KV/Range", "key:'x'").replaceAll(".* revision: (\\d+).*", "$1"));
                assertThat(hash(ours))
                        .as("after %d: %s", i, call)
                        .contains("hash:")
                        .isEqualTo(hash(theirs));
            }
        }
    }

    private static String hash(ScriptGrpcClient client) throws Exception {
        return client.unary("Maintenance/HashKV", "").replaceAll("header \\{.*?}| hash_revision: \\d+", "");
    }
}
