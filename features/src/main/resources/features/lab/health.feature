@core @essential
Feature: Health checks
  An operator can see whether the cluster serves requests, and which members have failed.

  Rule: Every member that can reach a quorum is healthy

    Scenario: All turtles are up
      Given a healthy lab of 3 turtles
      Then within 10 seconds every turtle is healthy
      And within 10 seconds the health check reports "cluster is healthy"

  Rule: One failed member of three does not affect the others

    Scenario: One turtle is killed
      Given a healthy lab of 3 turtles
      When turtle2 is killed
      Then within 10 seconds turtle1 is healthy
      And within 10 seconds turtle3 is healthy
      And within 10 seconds the health check reports "cluster is degraded"
      And within 10 seconds labctl status advises "labctl fault heal --all"

    Scenario: labctl status tells how to bring a stopped turtle back
      Given a healthy lab of 3 turtles
      When turtle2 is stopped
      Then within 10 seconds labctl status advises "labctl up"

  Rule: Without a quorum no member reports itself healthy

    Scenario: Two of three turtles are killed
      Given a healthy lab of 3 turtles
      When turtle2 and turtle3 are killed
      Then within 10 seconds turtle1 is unhealthy
      And within 10 seconds the health check reports "cluster is unhealthy"

  Rule: The cluster recovers by itself once the quorum is back

    Scenario: The lost turtles return
      Given a healthy lab of 3 turtles
      And turtle2 and turtle3 are killed
      When the lab is healed
      Then within 10 seconds every turtle is healthy
      And within 10 seconds the health check reports "cluster is healthy"

  Rule: The health check of the v2 API agrees, where there is one

    Scenario: cluster-health notices a killed turtle
      Given a healthy lab of 3 turtles
      And within 10 seconds the v2 health check reports "cluster is healthy"
      When turtle2 is killed
      Then within 10 seconds the v2 health check reports "cluster is degraded"
