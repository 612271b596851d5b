package turtlelab.common.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlAuthorityTest {
    @ParameterizedTest
    @CsvSource({
        "http://pond_1:2379/a, pond_1, 2379",
        "https://u:p@pond_1, pond_1, -1",
        "http://[::1]:1, [::1], 1",
        "http://pond:x, '', -1",
        "pond, '', -1"
    })
    void hostAndPortAreRead(URI url, String host, int port) {
        assertThat(UrlAuthority.of(url)).isEqualTo(new UrlAuthority(host, port));
    }
}
