package turtlelab.labctl.debug;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretRedactorTest {
    private final SecretRedactor redactor = new SecretRedactor();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCDCTL_USER=root:PLANTED",
                "ETCDCTL_PASSWORD=two words PLANTED",
                "AWS_ACCESS_KEY_ID=PLANTED",
                "AWS_SECRET_ACCESS_KEY=PLANTED",
                "LABCTL_DNS_KEY=PLANTED",
                "DOCKER_AUTH_CONFIG={\"auths\":\"PLANTED\"}",
                "JAVA_TOOL_OPTIONS=-Dhttps.proxyPassword=PLANTED -Xmx1g",
                "ETCD_AUTH_TOKEN=\"jwt,sign-method=HS256,priv-key=/PLANTED\"",
                "settings: { auth-token: 'jwt,PLANTED' }",
                "  \"token\" : \"PLANTED\",",
                "password: |\n  first\n\n  PLANTED\nheap: 1g",
                "- password:\n    PLANTED",
                "password: true PLANTED",
                "ctl --user root:PLANTED get a",
                "user add bob --new-user-password PLANTED",
                "https://me:PL@NT/ED-PLANTED@boxes.test/a.box",
                "https://PLANTED@boxes.test/a.box",
                "https_proxy=me:PLANTED@proxy.test:3128",
                "url: https://boxes.test/a.box?X-Amz-Signature=PLANTED",
                "sent Bearer PLANTED-123",
                "rejected eyJhbGciOiJIUzI1NiJ9.PLANTED.c2ln",
                "as AKIAPLANTED123456789",
                "-----BEGIN OPENSSH PRIVATE KEY-----\nPLANTED\n-----END OPENSSH PRIVATE KEY-----",
                "-----BEGIN EC PRIVATE KEY-----\nPLANTED",
                "MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQPLANTED0123456",
                "W | etcdserver: read-only range request \"key:\\\"PLANTED\\\" \" took too long",
                "{\"level\":\"warn\",\"request\":\"put:<key:\\\"PLANTED\\\" value_size:3 >\"}",
                "W | etcdserver: request \"ID:7 Method:\\\"PUT\\\" Path:\\\"/1/PLANTED\\\"\"",
                "ERROR PUT /v2/keys/PLANTED failed with an internal error",
                "W | auth: invalid auth token: PLANTED.12"
            })
    void aSecretIsRemoved(String text) {
        assertThat(redactor.redact(text)).doesNotContain("PLANTED").contains(SecretRedactor.MARK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_KEY_FILE=\"/etc/turtled/server-key.pem\"",
                "ETCD_INITIAL_CLUSTER=\"a=http://10.0.0.2:2380,b=http://10.0.0.3:2380\"",
                "client-cert-auth: true",
                "  sha256: 80ffca22aed9e8b9713a232f3394fd81d7f20322df75efdb2b047dbd3e3a23bb",
                "listen tcp 10.0.0.2:2379: bind: address already in use",
                "avc:  denied  { execmem } for  pid=9 comm=\"java\" permissive=0",
                "vagrant@10.0.0.2: Permission denied (publickey)."
            })
    void whatExplainsAFailureIsKept(String text) {
        assertThat(redactor.redact(text)).isEqualTo(text);
    }

    @Test
    void theLinesAfterASecretAreKept() {
        assertThat(redactor.redact("a:\n  token: x\n  heap: 1g\nnodes:\n    - one"))
                .isEqualTo("a:\n  token: [redacted]\n  heap: 1g\nnodes:\n    - one");
    }

    @Test
    void aDiscoveryTokenIsRemoved() {
        assertThat(redactor.redact("at https://d.test/3e86b59982e49066c5d813af1c2e2579 now"))
                .isEqualTo("at https://d.test/[redacted] now");
    }

    @Test
    void aLearnedSecretIsRemovedWhereItHasNoName() {
        redactor.learn("ETCDCTL_USER=root:hunter22\ntoken: \"open-sesame\" #");
        assertThat(redactor.redact("root sent hunter22 and 'open-sesame'"))
                .isEqualTo("root sent [redacted] and '[redacted]'");
    }

    @Test
    void aLongLineIsCutBeforeTheSecretThatItWouldSplit() {
        var line = "x".repeat(980) + " https://me:PLANTED-PLANTED@boxes.test" + " y".repeat(99_999);
        assertThat(redactor.redact(line)).doesNotContain("PLANTED").hasSizeLessThan(1000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run etcdctl -u root:c2VjcmV0 get a",
                "run etcdctl --user=root:c2VjcmV0 get a",
                "run etcdctl user add ada:c2VjcmV0",
                "run ssh turtle1 sudo -n /bin/sh -c 'echo c2VjcmV0c2VjcmV0c2VjcmV0 | base64 -d'"
            })
    void aTracedCommandLosesItsSecrets(String line) {
        assertThat(new SecretRedactor().redact(line)).startsWith("run ").doesNotContain("c2VjcmV0");
    }
}
