package turtlelab.labctl.bench.workload;

/**
 * The result of one run of a workload.
 *
 * @param perSecond acknowledged calls per second
 * @param errors the number of failed calls
 */
public record LoadResult(double perSecond, long p50Nanos, long p99Nanos, long errors) {

    /** Computes the result from the latencies, the elapsed time and the error count. */
    static LoadResult of(BenchHistogram acknowledged, long nanos, long errors) {
        return new LoadResult(
                acknowledged.count() / (nanos / 1e9), acknowledged.quantile(0.5), acknowledged.quantile(0.99), errors);
    }
}
