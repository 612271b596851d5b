package turtlelab.node.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {
    private final PasswordHasher passwordHasher = new PasswordHasher(new SecureRandom());

    @Test
    void onlyTheRightPasswordMatches() throws Exception {
        var hash = passwordHasher.hash("secret");
        assertThat(hash).startsWith("$2a$10$").hasSize(60);
        assertThat(passwordHasher.matches("secret", hash)).isTrue();
        assertThat(passwordHasher.matches("Secret", hash)).isFalse();
        assertThat(passwordHasher.matches("", hash)).isFalse();
        assertThat(new PasswordHasher(new SecureRandom()).matches("secret", hash))
                .isTrue();
    }

    @Test
    void equalPasswordsHaveDifferentHashes() throws Exception {
        var first = passwordHasher.hash("ü");
        var second = passwordHasher.hash("ü");
        assertThat(first).isNotEqualTo(second);
        assertThat(passwordHasher.matches("ü", first)).isTrue();
        assertThat(passwordHasher.matches("ü", second)).isTrue();
    }

    @Test
    void aMatchIsCachedAndAMismatchIsNot() throws Exception {
        var hash = passwordHasher.hash("secret");
        assertThat(passwordHasher.matches("secret", hash)).isTrue();
        long begin = System.nanoTime();
        for (int i = 0; i < 1000; i++) {
            assertThat(passwordHasher.matches("secret", hash)).isTrue();
        }
        // A thousand hashes would take a minute.
        assertThat(System.nanoTime() - begin).isLessThan(TimeUnit.SECONDS.toNanos(10));
        assertThat(passwordHasher.matches("wrong", hash)).isFalse();
        assertThat(passwordHasher.matches("secret", hash)).isTrue();
    }

    @Test
    void aCorrectPasswordIsAcceptedWhenItsTurnComesAfterAnyTimeout() throws Exception {
        var overloaded = new Semaphore(1) {
            @Override
            public boolean tryAcquire(long timeout, TimeUnit unit) {
                return false;
            }
        };
        var busy = new PasswordHasher(new SecureRandom(), 4, overloaded);
        assertThat(busy.matches("secret", busy.hash("secret"))).isTrue();
        assertThat(overloaded.availablePermits()).isEqualTo(1);
    }
}
