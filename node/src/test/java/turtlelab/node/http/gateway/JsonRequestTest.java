package turtlelab.node.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.api.KVGrpc;
import turtlelab.node.base.ByteMutator;

class JsonRequestTest {
    private static final String TXN = """
            {"compare":[{"key":"YQ==","target":"MOD","result":1,"mod_revision":"17"}],
             "success":[{"requestPut":{"key":[1,2,255],"value":"Yg==","lease":-7,"prevKv":true}},
               null],
             "failure":[{"request_txn":{"success":[{"request_range":{"limit":1,"sortOrder":2}}]}}]}
            """;

    @Test
    void damagedJsonIsParsedOrRefusedWithAReason() {
        ByteMutator.fuzz(List.of(TXN.getBytes(UTF_8)), 4_000, body -> {
            try {
                return JsonRequest.read(body, KVGrpc.getTxnMethod()).isInitialized();
            } catch (BadJsonException e) {
                assertThat(e).message().isNotBlank();
                return false;
            }
        });
    }

    @Test
    void tooDeepJsonIsRefusedWithTheLimit() {
        assertThatThrownBy(() -> JsonRequest.read("[".repeat(1_001).getBytes(UTF_8), KVGrpc.getTxnMethod()))
                .hasMessage("JSON is nested deeper than 1000 levels");
    }
}
