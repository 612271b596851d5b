require_relative "lab_error"
require_relative "lab_config"
require_relative "lab_index"
require_relative "lab_remover"
require_relative "box"
require_relative "box_preflight"
require_relative "box_selector"
require_relative "bundle_builder"
require_relative "existing_machine_guard"
require_relative "guest_shell"
require_relative "host_preflight"
require_relative "host_shell"
require_relative "machine_record"
require_relative "machine_tracker"
require_relative "network_preflight"
require_relative "node_provisioner"
require_relative "provider_preflight"
require_relative "start_provisioner"
require_relative "up_failure_reporter"

module TurtleLab
  # Registers the Vagrantfile's two provisioners. Vagrant's own file provisioner will not do: it
  # demands its source at every command, so `vagrant destroy` would depend on build output.
  class Plugin < Vagrant.plugin("2")
    name "turtlelab"
    provisioner(:turtle_node) { NodeProvisioner }
    provisioner(:turtle_start) { StartProvisioner }
    action_hook(:turtle_up_failure, :machine_action_up) { |hook| hook.prepend(UpFailureReporter) }
    action_hook(:turtle_keep_existing, :machine_action_up) { |hook| hook.prepend(ExistingMachineGuard) }
    MachineTracker::ACTIONS.each do |action|
      action_hook(:"turtle_track_#{action}", :"machine_action_#{action}") { |hook| hook.prepend(MachineTracker) }
    end
  end
end
