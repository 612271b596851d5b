package turtlelab.labctl.fault.outage;

/** The outage in which a client's open connections carry nothing, as after a firewall has forgotten them. */
final class SilenceOutage extends ClientOutage {
    SilenceOutage(OutageContext context) {
        super(context);
    }

    @Override
    public void complete() throws InterruptedException {
        if (context.probe().read().silentConnections() == 0) {
            throw context.notMet("it closed its connections before they went silent", "leave this outage out");
        }
        context.changeKeys();
    }
}
