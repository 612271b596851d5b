package turtlelab.common.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InitialClusterFormatterTest {

    private static RemoteMember member(long id, String name, String... urls) {
        return new RemoteMember(id, name, List.of(urls), List.of(), false);
    }

    private static String format(RemoteMember... members) {
        return InitialClusterFormatter.format(List.of(members), it -> it.id() == 1, "new");
    }

    @Test
    void eachUrlGetsTheNameOfItsMember() {
        assertThat(format(member(2, "old", "u2", "u3"), member(1, "", "u1"))).isEqualTo("old=u2,old=u3,new=u1");
        assertThat(format(member(1, "former", "u1"))).isEqualTo("new=u1");
    }

    @Test
    void aMissingOrTakenNameIsReplacedByTheId() {
        assertThat(format(member(0xa, "", "u2"), member(0xb, "new", "u3"), member(1, "", "u1")))
                .isEqualTo("a=u2,b=u3,new=u1");
        assertThat(format(member(0xa, "old", "u2"), member(0xb, "old", "u3"), member(1, "", "u1")))
                .isEqualTo("old=u2,b=u3,new=u1");
    }
}
