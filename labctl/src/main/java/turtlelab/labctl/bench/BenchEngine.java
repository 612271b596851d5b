package turtlelab.labctl.bench;

import java.util.ArrayList;
import java.util.List;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.JitSetting;

/**
 * An engine in one configuration.
 *
 * @param jit it matters only for turtled
 * @param id the name in the results
 */
public record BenchEngine(Engine engine, JitSetting jit, String id) {
    /**
     * Lists turtled once for each setting, and other engines once. The setting of the user's own labs comes last and
     * has the plain name, so it is the base of the ratios when turtled is.
     */
    public static List<BenchEngine> list(List<Engine> engines, List<JitSetting> settings, JitSetting own) {
        var all = new ArrayList<BenchEngine>();
        for (var engine : engines) {
            boolean hasJit = engine.equals(Engine.TURTLED);
            for (var jit : JitSetting.values()) {
                if (hasJit && jit != own && settings.contains(jit)) {
                    all.add(new BenchEngine(engine, jit, engine.id() + ":" + jit));
                }
            }
            if (!hasJit || settings.contains(own)) {
                all.add(new BenchEngine(engine, own, engine.id()));
            }
        }
        return all;
    }

    @Override
    public String toString() {
        return id;
    }
}
