package turtlelab.common.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The layering tests that every module inherits. */
public interface LayeringRules {

    /** The layer list defines the architecture, and cannot express cycles. */
    PackageLayers layers();

    @Test
    default void packagesUseOnlyLowerLayers() {
        assertThat(layers().violations()).isEmpty();
    }

    @Test
    default void theReversedLayersHaveViolations() {
        assertThat(layers().reversed().violations()).isNotEmpty();
    }

    @Test
    default void everyPackageIsInALayer() {
        var listed = layers().topDown().stream().flatMap(List::stream).toList();
        assertThat(layers().areas()).isNotEmpty().isSubsetOf(listed);
    }

    @Test
    default void packagesHaveNoCycles() {
        slices().matching(layers().module() + "(*)..").should().beFreeOfCycles().check(layers().classes());
    }
}
