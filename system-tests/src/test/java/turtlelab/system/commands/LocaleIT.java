package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/** Tests that the launchers pass on arguments and paths in any locale, or refuse them. */
@StartsCluster
class LocaleIT {
    /** In escapes, since this JVM's own locale would encode the script. */
    private static final String WORDS = """
            tokyo=$'\\xe6\\x9d\\xb1\\xe4\\xba\\xac' osaka=$'\\xe5\\xa4\\xa7\\xe9\\x98\\xaa'
            unset LANG LC_ALL TURTLE_LC_ALL
            """;

    @TempDir
    Path folder;

    @Test
    void keysAndPathsKeepTheirBytes() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            var output = lab.script(WORDS + """
export TURTLED_JIT=c1
mkdir $tokyo && cp lab.yaml $tokyo && cd $tokyo
trap 'labctl down; rm -r ../$tokyo' EXIT
LC_ALL=C labctl up 1 && test -d .lab
LC_ALL=C labctl ctl put $tokyo east
LANG=xx_XX.UTF-8 labctl ctl put $osaka west
LANG=C.UTF-8 LC_CTYPE=UTF-8 labctl ctl get $tokyo --hex
labctl ctl snapshot save $osaka.db
labctl etcdutl snapshot restore $osaka.db --data-dir $osaka && test -d $osaka/member
LC_ALL=POSIX labctl ctl lock l -- sh -c 'echo "child: $LC_ALL${TURTLE_LC_ALL+!}."'
labctl ctl put k $'\\xff\\xfe' || echo "refused with $?"
labctl ctl put typed $'\\xef\\xbf\\xbd' && labctl ctl get typed --hex
""");

            assertThat(output)
                    .contains(
                            "\\xe6\\x9d\\xb1\\xe4\\xba\\xac\n\\x65\\x61\\x73\\x74\n",
                            "child: POSIX.",
                            "an argument is not UTF-8",
                            "refused with 1",
                            "\\xef\\xbf\\xbd");
        }
    }
}
