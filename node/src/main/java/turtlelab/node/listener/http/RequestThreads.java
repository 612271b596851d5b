package turtlelab.node.listener.http;

/** The threads on which a port serves its HTTP requests. */
public enum RequestThreads {
    /** A virtual thread for each request, for any number of clients that may be slow. */
    VIRTUAL,
    /** A small pool of the port's own, so that peers do not queue behind the clients' virtual threads. */
    PLATFORM
}
