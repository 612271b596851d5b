package turtlelab.node.http.metrics;

/** Process metrics, as exported by the Prometheus Go client. */
public final class ProcessMetrics {
    private ProcessMetrics() {}

    /** Registers the metrics. */
    public static void addTo(MetricsEndpoint metrics) {
        metrics.gauge("process_resident_memory_bytes", "Resident memory size in bytes.", ProcessStats::residentBytes);
        metrics.gauge("process_virtual_memory_bytes", "Virtual memory size in bytes.", ProcessStats::virtualBytes);
        metrics.gauge(
                "process_virtual_memory_max_bytes",
                "Maximum amount of virtual memory available in bytes.",
                ProcessStats::maxVirtualBytes);
        metrics.gauge("process_open_fds", "Number of open file descriptors.", ProcessStats::openFiles);
        metrics.gauge("process_max_fds", "Maximum number of open file descriptors.", ProcessStats::maxFiles);
        metrics.gauge("os_fd_used", "The number of used file descriptors.", ProcessStats::openFiles);
        metrics.gauge("os_fd_limit", "The file descriptor limit.", ProcessStats::maxFiles);
        metrics.gauge(
                "process_start_time_seconds",
                "Start time of the process since unix epoch in seconds.",
                ProcessStats::startSeconds);
        metrics.counter(
                "process_cpu_seconds_total",
                "Total user and system CPU time spent in seconds.",
                ProcessStats::cpuSeconds);
    }
}
