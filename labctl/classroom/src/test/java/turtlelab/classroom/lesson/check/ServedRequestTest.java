package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with requests as etcd 3.6.13 and two builds of 3.7.1 have logged them. */
class ServedRequestTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "compare:<target:MOD key:'a' mod_revision:2 > success:<request_range:<key:'a' range_end:'c' >  "
                        + "request_delete_range:<key:'d  {e}' >  request_put:<key:'f' value_size:1 >> failure:<>",
                "compare:<target:MOD key:'a' mod_revision:2> success:<request_range:{key:'a' range_end:'c'} "
                        + "request_delete_range:{key:'d  {e}'} request_put:<key:'f' value_size:1 >> failure:<>",
                "compare:<target:MOD  key:'a'  mod_revision:2> success:<request_range:{key:'a'  range_end:'c'} "
                        + "request_delete_range:{key:'d  {e}'} request_put:<key:'f' value_size:1 >> failure:<>"
            })
    void aTransactionIsReadInEverySpelling(String logged) {
        var request = new ServedRequest("turtle1", "Txn", true, logged.replace('\'', '"'));

        assertThat(List.of("get", "del", "put")).allMatch(request::is);
        assertThat(List.of("a", "b", "d  {e}", "f")).allMatch(request::covers);
        assertThat(List.of("c", "d <e>")).noneMatch(request::covers);
        assertThat(request.guards()).containsExactly("a = 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key:'\\000' range_end:'\\000' ", "key:'\\x00' range_end:'\\x00'"})
    void aRangeOfAllKeysIsReadInEverySpelling(String logged) {
        var request = new ServedRequest("turtle1", "Range", true, logged.replace('\'', '"'));
        assertThat(List.of("a", "zebra")).allMatch(request::covers);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key:'\\303\\251\\n\\302\\205' ", "key:'é\\n\\u0085'"})
    void aKeyBeyondAsciiIsReadInEverySpelling(String logged) {
        var request = new ServedRequest("turtle1", "Range", true, logged.replace('\'', '"'));
        assertThat(request.covers("é\n\205")).isTrue();
        assertThat(request.covers("é")).isFalse();
    }
}
