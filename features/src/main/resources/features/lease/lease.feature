Feature: Leases
  A lease expires after its TTL without keepalives, and never earlier.

  Rule: An expired lease deletes its keys

    Scenario: Nobody keeps it alive
      Given a healthy lab of 3 turtles
      # The TTL leaves time for both puts on a busy machine.
      And Ada has put "seat/1" and "seat/2" under a lease of 10 seconds
      Then within 20 seconds "seat/1" and "seat/2" are gone together

  Rule: A lease that is kept alive does not expire

    Scenario: Ada keeps it alive for longer than its TTL
      Given a healthy lab of 3 turtles
      # A keepalive is sent after a third of the TTL, and the rest must outlast a stall of the machine.
      And Ada has put "desk/1" and "desk/2" under a lease of 10 seconds
      When Ada keeps the lease alive
      Then for 13 seconds "desk/1" and "desk/2" exist
      When Ada stops keeping it alive
      Then within 20 seconds "desk/1" and "desk/2" are gone together

  Rule: An election never shortens a lease

    Scenario: The leader is killed
      Given a healthy lab of 3 turtles
      # The TTL leaves time for the kill, which can take seconds in a container or a VM.
      And Ada has put "room/1" and "room/2" under a lease of 12 seconds
      When the leader is killed
      Then for 7 seconds "room/1" and "room/2" exist
      And within 20 seconds "room/1" and "room/2" are gone together

  Rule: A lease that is revoked deletes its keys at once

    Scenario: Ada revokes it
      Given a healthy lab of 3 turtles
      And Ada has put "coat/1" and "coat/2" under a lease of 600 seconds
      When Ada revokes the lease
      Then within 10 seconds "coat/1" and "coat/2" are gone together
