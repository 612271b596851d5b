package turtlelab.etcdctl.display;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.etcdctl.EtcdctlResult;

/** Compares {@code -w protobuf} of Debian's etcdctl and ours on identical responses. */
@NeedsProgram("etcdctl")
class ProtobufDisplayIT {

    private static final Map<String, String> V3 = Map.of("ETCDCTL_API", "3");
    private static final String TXN = "\nget a\n\n\n";

    private static FullResponseServer member;

    @BeforeAll
    static void start() throws IOException {
        member = new FullResponseServer();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (member != null) member.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put a b",
                "get a",
                "del a",
                "txn",
                "watch a",
                "compaction 1",
                "lease grant 9",
                "lease timetolive 12c --keys",
                "lease keep-alive 12c --once",
                "member list",
                "member add a --peer-urls http://127.0.0.1:1",
                "member update 12c --peer-urls http://127.0.0.1:1",
                "member remove 12c",
                "move-leader 12c",
                "endpoint health",
                "endpoint status",
                "endpoint hashkv",
                "alarm list",
                "alarm disarm",
                "defrag",
                "auth enable",
                "auth disable",
                "user add a:b",
                "user get a",
                "user get a --detail",
                "user list",
                "user passwd a --interactive=false",
                "user grant-role a b",
                "user revoke-role a b",
                "user delete a",
                "role add a",
                "role get a",
                "role list",
                "role grant-permission a read b",
                "role revoke-permission a b",
                "role delete a",
            })
    void everyByteIsTheOriginals(String command) throws InterruptedException {
        var args = args(command);
        assertThat(EtcdctlResult.ours(V3, TXN, args, ISO_8859_1))
                .isEqualTo(EtcdctlResult.debians(V3, TXN, args, ISO_8859_1));
    }

    @ParameterizedTest
    @CsvSource({"lease revoke 12c, role delete a", "member promote 12c, member list"})
    void whereTheOriginalFailsTheResponseIsWritten(String command, String withTheSameFields) {
        assertThat(EtcdctlResult.ours(V3, "", args(command), ISO_8859_1))
                .isEqualTo(EtcdctlResult.ours(V3, "", args(withTheSameFields), ISO_8859_1));
    }

    private static List<String> args(String command) {
        var line = "%s -w protobuf --endpoints %s --dial-timeout 60s --command-timeout 60s";
        return List.of(line.formatted(command, member.endpoint()).split(" "));
    }
}
