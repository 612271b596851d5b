package turtlelab.common.base;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Short human-readable descriptions of network and file errors. */
public final class IoErrors {
    private IoErrors() {}

    public static String describe(IOException failure) {
        return switch (failure) {
            case SocketTimeoutException _ -> "no answer in time";
            case ConnectException _ -> "connection refused";
            case UnknownHostException e -> "no such host: " + e.getMessage();
            case NoRouteToHostException _ -> "no route to host";
            case NoSuchFileException _ -> "it is not there";
            case AccessDeniedException _ -> "permission denied";
            case FileSystemException e when e.getReason() != null -> e.getReason();
            case EOFException e when e.getMessage() == null -> "it ended too soon";
            default -> Objects.toString(failure.getMessage(), failure.getClass().getSimpleName());
        };
    }
}
