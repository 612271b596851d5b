package turtlelab.node.transport.http;

import java.util.Optional;
import turtlelab.node.state.Rejection;

/** The mapping between rejected learner promotions and etcd's HTTP status codes and texts. */
final class PromotionErrors {
    private static final String NOT_READY =
            "etcdserver: can only promote a learner member which is in sync with leader";
    private static final String NOT_A_LEARNER = "etcdserver: can only promote a learner member";
    private static final String NOT_FOUND = "membership: ID not found";
    private static final String NOT_ENOUGH = "etcdserver: re-configuration failed due to not enough started members";

    private PromotionErrors() {}

    /** Status code and text. */
    record HttpError(int status, String text) {}

    static HttpError of(Rejection rejection) {
        if (rejection == Rejection.LEARNER_NOT_READY) {
            return new HttpError(412, NOT_READY);
        }
        if (rejection == Rejection.NOT_A_LEARNER) {
            return new HttpError(412, NOT_A_LEARNER);
        }
        return rejection == Rejection.MEMBER_NOT_FOUND ? new HttpError(404, NOT_FOUND) : new HttpError(500, NOT_ENOUGH);
    }

    /** The rejection for a status code and text; empty if it is unknown. */
    static Optional<Rejection> read(int status, String text) {
        if (status == 404) {
            return Optional.of(Rejection.MEMBER_NOT_FOUND);
        }
        return switch (text.strip()) {
            case NOT_READY -> Optional.of(Rejection.LEARNER_NOT_READY);
            case NOT_A_LEARNER -> Optional.of(Rejection.NOT_A_LEARNER);
            case NOT_ENOUGH -> Optional.of(Rejection.NOT_ENOUGH_STARTED_MEMBERS);
            default -> Optional.empty();
        };
    }
}
