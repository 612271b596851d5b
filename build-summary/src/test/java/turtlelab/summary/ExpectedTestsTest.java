package turtlelab.summary;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;

class ExpectedTestsTest {

    static class OnlyLong {
        @Test
        @NeedsEtcd
        void startsEtcd() {}

        @Test
        @Tag(LongTags.SMOKE)
        @Tag(LongTags.LOAD)
        void hasTwoTags() {}

        void isNoTest() {}
    }

    static class PartlyLong extends OnlyLong {
        @RepeatedTest(2)
        @Tag("mistyped")
        void isShort() {}
    }

    static class Inheriting extends PartlyLong {}

    @Tag(LongTags.LOAD)
    static class TaggedAsAWhole extends PartlyLong {}

    @Test
    void aClassIsExpectedIfOneOfItsTestsHasNoLongTag() {
        var samples = new ClassFileImporter()
                .importClasses(
                        NeedsEtcd.class, OnlyLong.class, PartlyLong.class, Inheriting.class, TaggedAsAWhole.class);

        assertThat(samples)
                .filteredOn(it -> ExpectedTests.hasUntaggedTest(it, Set.of(LongTags.ETCD, LongTags.LOAD)))
                .extracting(it -> it.getSimpleName())
                .containsExactlyInAnyOrder("PartlyLong", "Inheriting");
    }
}
