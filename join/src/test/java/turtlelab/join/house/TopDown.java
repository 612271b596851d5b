package turtlelab.join.house;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The layering tests that every module inherits.
 */
public interface TopDown {

    /**
 * The layer list defines the architecture, and cannot express cycles.
 */
    Layers layers();

    @Test
    default void packagesUseOnlyWhatStandsBelowThem() {
        assertThat(layers().breaches()).isEmpty();
    }

    @Test
    default void theListTurnedUpsideDownIsBroken() {
        assertThat(layers().upsideDown().breaches()).isNotEmpty();
    }

    @Test
    default void everyPackageStandsInTheList() {
        var listed = layers().topDown().stream().flatMap(List::stream).toList();
        assertThat(layers().areas()).isNotEmpty().isSubsetOf(listed);
    }

    @Test
    default void packagesHaveNoCircles() {
        slices().matching(layers().module() + "(*)..")
                .should()
                .beFreeOfCycles()
                .check(layers().classes());
    }
}
