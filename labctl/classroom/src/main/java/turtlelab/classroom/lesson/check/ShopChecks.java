package turtlelab.classroom.lesson.check;

/** The checks of an incident's shop. */
final class ShopChecks {
    static final CheckDefinition ORDER_MS =
            EnvironmentChecks.number("milliseconds of the last order", LabFact.ORDER_MS, LabReader::lastOrderMillis);
    static final CheckDefinition MISSING_ORDERS =
            EnvironmentChecks.number("missing orders", LabFact.MISSING_ORDERS, LabReader::countMissingOrders);
    static final CheckDefinition PRICE = CheckDefinition.state(ClauseSyntax.PRICE, ShopChecks::testPrice)
            .measuredBy((lab, _) -> LabFact.PRICE.of(lab.isPriceStale().map(it -> it ? "stale" : "current")));

    private ShopChecks() {}

    private static CheckResult testPrice(CheckContext context, String value) {
        return CheckResult.ofFact("the shop's price", context.lab().fact(LabFact.PRICE), value::equals);
    }
}
