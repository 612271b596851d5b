package turtlelab.node.stress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import java.io.IOException;
import java.net.URI;
import java.util.stream.LongStream;
import turtlelab.api.AlarmRequest;
import turtlelab.api.AlarmType;
import turtlelab.api.AuthGrpc;
import turtlelab.api.AuthRoleAddRequest;
import turtlelab.api.AuthRoleDeleteRequest;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LeaseRevokeRequest;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp;

/** Something in the replicated state that clients can grow, with the requests that do so. */
enum HeapResource {
    KEYS_ON_A_LEASE("database space exceeded") {
        @Override
        String grow(Client client, int step) {
            if (step == 0) {
                var _ = LeaseGrpc.newBlockingStub(client.channel()).leaseGrant(grant(LEASE));
            }
            return putKeys(client, step, 200, LEASE);
        }

        @Override
        void shrink(Client client) {
            revoke(client, LEASE);
        }
    },
    V2_VALUES("no memory for more v2 keys") {
        @Override
        String grow(Client client, int step) throws Exception {
            return client.v2("PUT", "/keys/d/k" + step, "value=" + "v".repeat(step % 10 == 0 ? 1_000_000 : 100_000));
        }

        @Override
        void shrink(Client client) throws Exception {
            deleteV2(client);
        }
    },
    V2_DIRECTORIES("no memory for more v2 keys") {
        @Override
        String grow(Client client, int step) throws Exception {
            return client.v2("PUT", "/keys/d/k" + step + "/a".repeat(20), "value=v&ttl=100000");
        }

        @Override
        void shrink(Client client) throws Exception {
            deleteV2(client);
        }
    },
    KEYS("database space exceeded") {
        @Override
        String grow(Client client, int step) {
            return putKeys(client, step, 100, 0);
        }

        @Override
        void shrink(Client client) {
            var all = DeleteRangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("0"))
                    .setRangeEnd(ByteString.copyFromUtf8(":"));
            assertThat(KVGrpc.newBlockingStub(client.channel())
                            .deleteRange(all.build())
                            .getDeleted())
                    .isPositive();
        }
    },
    LEASES("database space exceeded") {
        @Override
        String grow(Client client, int step) throws Exception {
            var stub = LeaseGrpc.newFutureStub(client.channel());
            for (var granted : LongStream.rangeClosed(1, BATCH)
                    .mapToObj(i -> stub.leaseGrant(grant((long) step * BATCH + i)))
                    .toList()) {
                granted.get();
            }
            return "";
        }

        @Override
        void shrink(Client client) {
            revoke(client, 1);
        }
    },
    ROLES("no memory for more users, roles or permissions") {
        @Override
        String grow(Client client, int step) {
            var role = AuthRoleAddRequest.newBuilder().setName(step + "r".repeat(5_000));
            var _ = AuthGrpc.newBlockingStub(client.channel()).roleAdd(role.build());
            return "";
        }

        @Override
        void shrink(Client client) {
            var _ = AuthGrpc.newBlockingStub(client.channel())
                    .roleDelete(AuthRoleDeleteRequest.newBuilder()
                            .setRole(0 + "r".repeat(5_000))
                            .build());
        }
    },
    V2_ROLES("no memory for more users, roles or permissions") {
        @Override
        String grow(Client client, int step) throws Exception {
            var role = "{'role':'r%d','permissions':{'kv':{'read':[%s'/']}}}".formatted(step, "'/a',".repeat(1_000));
            return client.v2("PUT", "/auth/roles/r" + step, role.replace('\'', '"'));
        }

        @Override
        void shrink(Client client) throws Exception {
            assertThat(client.v2("DELETE", "/auth/roles/r0", "")).isEmpty();
        }
    },
    ALARMS("too many alarms") {
        @Override
        String grow(Client client, int step) {
            alarm(client, AlarmRequest.AlarmAction.ACTIVATE, step + 1);
            return "";
        }

        @Override
        void shrink(Client client) {
            alarm(client, AlarmRequest.AlarmAction.DEACTIVATE, 1);
        }
    };

    static final long LEASE = 7;
    private static final int BATCH = 100;

    /** A part of the error with which a full member refuses. */
    final String refusal;

    HeapResource(String refusal) {
        this.refusal = refusal;
    }

    /** Both APIs of one member. */
    record Client(Channel channel, String url) {
        /** Returns the error, or nothing on success. */
        String v2(String method, String path, String body) throws IOException {
            var type = body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded";
            var reply = SimpleHttp.send(
                    new SimpleHttp.Request(method, url + "/v2" + path, type, body), TestTimeouts.ofSeconds(60));
            return reply.status() < 300 ? "" : reply.body();
        }
    }

    /** Returns a v2 error or throws a v3 one; returns nothing on success. */
    abstract String grow(Client client, int step) throws Exception;

    abstract void shrink(Client client) throws Exception;

    private static String putKeys(Client client, int step, int nameBytes, long lease) {
        var txn = TxnRequest.newBuilder();
        for (int i = 0; i < BATCH; i++) {
            var key = ByteString.copyFromUtf8(("%0" + nameBytes + "d").formatted(step * BATCH + i));
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(key).setLease(lease)));
        }
        var _ = KVGrpc.newBlockingStub(client.channel()).txn(txn.build());
        return "";
    }

    private static LeaseGrantRequest grant(long id) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(100_000).build();
    }

    private static void revoke(Client client, long id) {
        var _ = LeaseGrpc.newBlockingStub(client.channel())
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build());
    }

    private static void deleteV2(Client client) throws IOException {
        try (var listing =
                URI.create(client.url() + "/v2/keys/d?recursive=true").toURL().openStream()) {
            assertThat(Json.read(new String(listing.readAllBytes(), UTF_8))
                            .at("/node/nodes")
                            .size())
                    .isGreaterThan(50);
        }
        assertThat(client.v2("DELETE", "/keys/d?recursive=true", "")).isEmpty();
        assertThat(client.v2("PUT", "/keys/again", "value=v")).isEmpty();
    }

    private static void alarm(Client client, AlarmRequest.AlarmAction action, long member) {
        var _ = MaintenanceGrpc.newBlockingStub(client.channel())
                .alarm(AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(member)
                        .setAlarm(AlarmType.NOSPACE)
                        .build());
    }
}
