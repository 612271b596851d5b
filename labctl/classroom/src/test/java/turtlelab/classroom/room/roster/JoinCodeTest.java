package turtlelab.classroom.room.roster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.web.WebException;

class JoinCodeTest {
    private final JoinCode code = new JoinCode("K7M-2QX");

    private static InetAddress caller(int number) {
        return InetAddress.ofLiteral("10.9.%d.%d".formatted(number / 256, number % 256));
    }

    private int status(int caller, String given, long now) {
        try {
            code.verify(caller(caller), given, now);
            return 200;
        } catch (WebException webException) {
            return webException.status();
        }
    }

    @Test
    void caseAndDashDoNotMatterAndTheRightCodeCostsNothing() {
        assertThat(IntStream.range(0, 300).map(_ -> status(1, "k7m2qx", 0))).containsOnly(200);
    }

    @Test
    void afterTenMissesEvenTheRightCodeMustWaitButOnlyFromThere() {
        assertThat(IntStream.range(0, 10).map(_ -> status(1, "AAA-AAA", 0))).containsOnly(403);
        assertThat(status(1, "K7M-2QX", 4999)).isEqualTo(429);
        assertThat(status(2, "K7M-2QX", 4999)).isEqualTo(200);
        assertThat(status(1, "K7M-2QX", 5000)).isEqualTo(200);
    }

    @Test
    void manyAddressesTogetherGetOneGuessASecond() {
        var inTenSeconds = IntStream.rangeClosed(0, 1000).map(it -> status(it, "A", it * 10L));
        assertThat(inTenSeconds.filter(it -> it == 403).count()).isEqualTo(110);
    }
}
