module TurtleLab
  # A middleware that keeps labctl's records in step with each action that stops, boots or removes a machine.
  # Triggers will not do: they are skipped after an error, and have no name for the restore of a snapshot.
  class MachineTracker
    STOPPING = %i[halt suspend reload snapshot_restore].freeze
    ACTIONS = [*STOPPING, :up, :resume, :destroy].freeze

    def initialize(app, _env)
      @app = app
    end

    def call(env)
      machine = env[:machine]
      root = machine.env.root_path
      if machine.config.vm.provisioners.any? { |it| it.type == :turtle_node }
        return track(machine, env[:machine_action]) { @app.call(env) }
      end

      # Given an ID, Vagrant acts on the machine of any project.
      MachineRecord.new(machine).mark_not_a_node(LabConfig.new(root.to_s)) if root.join("bootstrap/vagrant").exist?
      @app.call(env)
    end

    private

    def track(machine, action)
      lab = LabConfig.new(machine.env.root_path.to_s)
      record = MachineRecord.new(machine)
      id = machine.id
      record.forget_access if STOPPING.include?(action)
      record.mark_restored if action == :snapshot_restore && id
      yield
      record.running? ? record.write_access(lab) : record.forget_access
      end_if_last(machine, lab) if action == :destroy
    ensure
      lab.remember_variables if action != :destroy && lab&.machines?
      LabIndex.release(id) if id && id != machine.id
      LabIndex.new(lab.root).claim(machine, lab) if lab && machine.id
    end

    # Vagrant forgets a machine that was deleted without it only when it loads that machine.
    def end_if_last(machine, lab)
      vagrant = machine.env
      vagrant.active_machines.each do |name, provider|
        vagrant.machine(name, provider) if vagrant.machine_names.include?(name)
      end
      LabRemover.new(lab.root).run { |text| machine.ui.info(text) } unless lab.machines?
    end
  end
end
