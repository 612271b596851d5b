package turtlelab.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.junit.TurtleCluster;

/** The extension's methods of versions 0.1.1 to 0.4.0, with the signatures that compiled tests link to. */
class JunitApiCompatibilityTest {

    @Test
    void everyMethodKeepsItsSignature() {
        var methods = Stream.of(TurtleCluster.class.getMethods())
                .map(it -> it.toGenericString().replace("synchronized ", "").replaceAll("\\b(\\w+\\.)+(?=\\w)", ""));
        assertThat(methods)
                .contains(
                        "public static TurtleCluster of(int,String...)",
                        "public List<String> nodes()",
                        "public List<URI> endpoints()",
                        "public List<URI> endpoints(String)",
                        "public Map<String, String> environment()",
                        "public String leader()",
                        "public void kill(String)",
                        "public void restart(String)",
                        "public void inject(String)",
                        "public void heal()",
                        "public void useRootPassword(String)",
                        "public void beforeAll(ExtensionContext)",
                        "public void beforeEach(ExtensionContext)",
                        "public void afterEach(ExtensionContext)",
                        "public void afterAll(ExtensionContext)");
    }
}
