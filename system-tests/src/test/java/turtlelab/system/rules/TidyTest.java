package turtlelab.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks all modules against the repository's conventions. */
class TidyTest {

    private static final Repository REPOSITORY = Repository.ofThisTest();
    private static List<SourceFile> sources;

    @BeforeAll
    static void readTheRepository() throws IOException {
        sources = REPOSITORY.sources();
    }

    @Test
    void theRepositoryIsReadAtAll() {
        assertThat(sources).anyMatch(source -> source.unixPath().equals("pom.xml"));
        assertThat(sources).anyMatch(source -> source.name().equals("TidyTest.java"));
        assertThat(sources).anyMatch(source -> source.has("labctl/src/main/java"));
    }

    @Test
    void filesAreShort() {
        assertNoViolations(TextRules::shortFile);
    }

    @Test
    void linesAreShort() {
        assertNoViolations(TextRules::shortLines);
    }

    @Test
    void timeAndRandomnessAreInjected() {
        assertNoViolations(TextRules::injectedTimeAndRandomness);
    }

    @Test
    void timeoutsOfTestsObeyTheFactor() {
        assertNoViolations(TextRules::scaledTimeouts);
    }

    @Test
    void testsGetTheirNetworksFromTheAllocator() {
        assertNoViolations(TextRules::allocatedNetworks);
    }

    @Test
    void testsCanBeSelectedByNameInAFreshClone() {
        assertNoViolations(TextRules::selectableTests);
    }

    @Test
    void expressionsAreNotNestedDeeply() {
        assertNoViolations(TextRules::shallowIndentation);
    }

    @Test
    void threadsThatMayReadTheStoreAreNeverInterrupted() {
        assertNoViolations(InterruptRule::check);
    }

    @Test
    void nothingIsLeftForLaterWithoutAnIssue() {
        assertNoViolations(TextRules::noLeftovers);
    }

    @Test
    void labAddressesAppearOnlyInTheLabFile() {
        assertNoViolations(TextRules::noLabAddress);
    }

    @Test
    void methodsAreShortAndTestsAreEnabled() {
        assertThat(SyntaxRules.check(sources)).isEmpty();
    }

    @Test
    void linksInDocumentsLeadSomewhere() {
        assertNoViolations(new LinkRule(REPOSITORY::has, REPOSITORY::text));
    }

    @Test
    void commandsOfTheManualAreRunByCi() {
        assertNoViolations(ConsoleBlockRule::check);
    }

    @Test
    void packagesAreDocumented() {
        assertThat(PackageRules.documented(sources)).isEmpty();
    }

    private static void assertNoViolations(FileRule rule) {
        assertThat(sources.stream().flatMap(source -> rule.check(source).stream()))
                .isEmpty();
    }
}
