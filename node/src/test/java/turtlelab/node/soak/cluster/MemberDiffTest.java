package turtlelab.node.soak.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MemberDiffTest {

    @Test
    void equalMembersDifferInNothing() {
        assertThat(MemberDiff.between(List.of(dump("n1", 965), dump("n2", 965))))
                .isEmpty();
    }

    @Test
    void differingMembersAreListedWithTheirValues() {
        var portraits = List.of(dump("n1", 965), dump("n2", 965), dump("n3", 972));
        assertThat(MemberDiff.between(portraits)).containsExactly("""
                        revision
                            n1 and n2: 966
                            n3: 973\
                        """, """
                        key x
                            n1 and n2: "1", version 965, created at 2, modified at 966
                            n3: "1", version 972, created at 2, modified at 973\
                        """);
    }

    @Test
    void aMissingKeyIsReported() {
        var empty = new MemberDump("n2", 966, 1, new TreeMap<>(), new TreeMap<>());
        assertThat(MemberDiff.between(List.of(dump("n1", 965), empty)))
                .singleElement()
                .asString()
                .endsWith("n2: nothing");
    }

    private static MemberDump dump(String member, long version) {
        var keyState = new SoakKeyState("1", 2, version + 1, version, 0);
        return new MemberDump(member, version + 1, 1, new TreeMap<>(Map.of("x", keyState)), new TreeMap<>());
    }
}
