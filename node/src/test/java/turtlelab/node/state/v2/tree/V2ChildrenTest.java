package turtlelab.node.state.v2.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import turtlelab.node.state.v2.tree.V2Node.File;
import turtlelab.node.state.v2.tree.V2Node.Stamps;

class V2ChildrenTest {
    @Test
    void namesComeInTheOrderOfTheirBytes() {
        var children = V2Children.EMPTY;
        for (var name : new String[] {"😀", "b", "\uffee", "a", "ab", "é"}) {
            children = children.with(name, file(name));
        }
        assertThat(children).extracting(V2Children.Entry::name).containsExactly("a", "ab", "b", "é", "\uffee", "😀");
    }

    @Test
    void randomChangesGiveWhatASortedMapGives() {
        var random = new Random(7);
        var expected = new TreeMap<String, V2Node>();
        var children = V2Children.EMPTY;
        for (int i = 0; i < 20_000; i++) {
            var name = "k" + random.nextInt(2_000);
            if (random.nextInt(5) < 2) {
                expected.remove(name);
                children = children.without(name);
            } else {
                expected.put(name, file("v" + i));
                children = children.with(name, file("v" + i));
            }
        }
        var names = new ArrayList<String>();
        for (var entry : children) {
            names.add(entry.name());
            assertThat(children.get(entry.name())).isEqualTo(expected.get(entry.name()));
            assertThat(Math.abs(balance(entry))).isLessThanOrEqualTo(1);
        }
        assertThat(names).containsExactlyElementsOf(expected.keySet());
    }

    private static int balance(V2Children.Entry entry) {
        int left = entry.left() == null ? 0 : entry.left().height();
        int right = entry.right() == null ? 0 : entry.right().height();
        return left - right;
    }

    private static V2Node file(String value) {
        return new File(value, Stamps.NONE);
    }
}
