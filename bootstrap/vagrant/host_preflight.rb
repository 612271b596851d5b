require "set"

module TurtleLab
  # Runs before `vagrant up` touches a machine, so that errors come before any download.
  class HostPreflight
    # The checks need a lock, because libvirt brings machines up in parallel.
    LOCK = Mutex.new
    PRINTED = Set.new

    def initialize(lab, machine)
      @lab = lab
      @machine = machine
      @boxes = BoxSelector.new(lab)
      @box = @boxes.for(machine.provider_name)
    end

    # `shared_box` is `config.vm.box` at the top of the Vagrantfile.
    def run(shared_box)
      check_not_ended
      check_no_other_lab
      check_line_ends
      check_variables
      check_engine
      return if @machine.id

      check_shared_box(shared_box)
      check_host
      check_box
      print_once(:info, "Using the lab in .lab/lab.json; lab.yaml describes only a new lab.") if @lab.recorded?
      bundle = BundleBuilder.new(@lab.root)
      bundle.build_on_host(@machine.ui) unless @box.image? || bundle.built_in_guest?
      @lab.remember_variables
    end

    private

    # This command has already defined its machines from the old lab, so it cannot go on.
    def check_not_ended
      return unless @lab.ended?

      raise LabError, "All machines were deleted without Vagrant, so their lab has ended. " \
                      "Run `vagrant up` again for a new one."
    end

    def check_no_other_lab
      return if @lab.recorded_driver.nil? || @lab.recorded?

      raise LabError, "This folder already has a lab with the driver #{@lab.recorded_driver}. " \
                      "Remove it and its data with `labctl down`, or use another folder: " \
                      "`labctl init --driver vagrant` prepares one."
    end

    def check_line_ends
      return unless File.binread(File.expand_path("../provision.sh", __dir__)).include?("\r\n")

      raise LabError, "The scripts in this folder have CRLF line ends, which the machines cannot " \
                      "run. Get a new copy with `git clone`, which keeps their line ends."
    end

    def check_variables
      name, actual = @lab.ignored_variables.first
      return unless name

      print_once(:warn, "#{name}=#{ENV.fetch(name)} is ignored: this lab has #{actual}. To " \
                        "change that, remove it first: `labctl down` or `vagrant destroy`.")
    end

    def check_engine
      print_once(:info, "`labctl start` will install etcd in the machines.") if @lab.engine == "etcd" && !@lab.recorded?
    end

    # labctl reads the nodes' box from lab.yaml too, so there can be no second place for it.
    def check_shared_box(name)
      return unless name.is_a?(String)

      raise LabError, "The nodes do not take their box from config.vm.box. Remove that line, and write " \
                      "`box: #{name}` in lab.yaml. For a machine of your own, set the box in its block."
    end

    def check_host
      [ProviderPreflight.new(@lab, @machine, @box, arm: @boxes.arm?),
       NetworkPreflight.new(@lab, @machine.provider_name)].each do |preflight|
        preflight.run { |warning| print_once(:warn, warning) }
      end
    end

    def check_box
      raise LabError, @box.problem if @box.problem

      print_once(:info, @box.notice) if @box.notice
      BoxPreflight.new(@machine, @box, @boxes.architecture).run unless box_added?
    end

    # `machine.box` may be outdated, since an earlier machine of this command may have added the box.
    def box_added?
      formats = @machine.provider_options[:box_format] || @machine.provider_name
      @machine.box || @machine.env.boxes.find(@box.name, formats, @box.version || ">= 0")
    end

    def print_once(level, text)
      @machine.ui.public_send(level, text) if LOCK.synchronize { PRINTED.add?(text) }
    end
  end
end
