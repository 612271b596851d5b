module TurtleLab
  # Checks that a provider, in its version, can run the lab's machines on this host.
  class ProviderPreflight
    SUPPORTED = %i[virtualbox libvirt vmware_desktop parallels].freeze
    UNSUPPORTED = {
      hyperv: "Vagrant creates no private network under Hyper-V. Use VirtualBox " \
              "(`vagrant up --provider virtualbox`), or `labctl up` in WSL 2.",
      docker: "Vagrant's docker provider boots no virtual machines. Use VirtualBox or libvirt, " \
              "or containers without Vagrant: `labctl up --driver docker`."
    }.freeze
    # The first Vagrant that accepts each VirtualBox.
    VAGRANT_FOR_VIRTUALBOX = { "7.0" => "2.3.2", "7.1" => "2.4.2", "7.2" => "2.4.9" }.freeze
    VAGRANT_FOR_ARM_VIRTUALBOX = "2.4.4".freeze
    MIN_ARM_VIRTUALBOX_MEMORY = 1024
    # Their guests need x86-64-v3, which VirtualBox before 7.1 offers only on some CPUs.
    RELEASES_FOR_V3 = %w[centos-stream-10 almalinux-10].freeze

    # Vagrant skips a VirtualBox that it does not know without saying so, and takes another provider
    # or none. No trigger runs then, so the Vagrantfile calls this while it loads.
    def self.warn_of_unknown_virtualbox(lab)
      provider = lab.provider || ENV.fetch("VAGRANT_DEFAULT_PROVIDER", "virtualbox")
      return unless provider == "virtualbox"

      driver = VagrantPlugins::ProviderVirtualBox::Driver
      driver::Meta.new
    rescue Vagrant::Errors::VirtualBoxInvalidVersion
      version = driver::Base.new.execute("--version")[/^\d[\d.]*/].to_s
      $stderr.puts unknown_virtualbox(version) # Vagrant silences `warn`
    rescue Vagrant::Errors::VagrantError
      nil # not installed, or Vagrant explains it
    end

    def self.unknown_virtualbox(version)
      needed = VAGRANT_FOR_VIRTUALBOX[version[/\d+\.\d+/]]
      fix = needed ? "Vagrant #{needed} or newer" : "VirtualBox 7.2 and Vagrant 2.4.9"
      "Vagrant #{Vagrant::VERSION} does not support VirtualBox #{version}: install #{fix}."
    end

    def initialize(lab, machine, box, arm:)
      @lab = lab
      @machine = machine
      @provider = machine.provider_name
      @box = box
      @arm = arm
    end

    # Yields each warning.
    def run(&warning)
      raise LabError, UNSUPPORTED[@provider] if UNSUPPORTED.key?(@provider)

      unless SUPPORTED.include?(@provider)
        yield "The provider #{@provider} is untested and ignores LAB_MEMORY. It must give each " \
              "machine a second adapter on a private network."
      end
      return unless @provider == :virtualbox

      @arm ? check_arm_virtualbox : check_cpu_level(&warning)
    end

    private

    def check_arm_virtualbox
      unless Vagrant.version?(">= #{VAGRANT_FOR_ARM_VIRTUALBOX}")
        raise LabError, "Vagrant #{Vagrant::VERSION} does not know the disk controller of " \
                        "VirtualBox on arm64: install Vagrant 2.4.9."
      end
      return if @lab.memory >= MIN_ARM_VIRTUALBOX_MEMORY

      raise LabError, "VirtualBox on arm64 does not boot with #{@lab.memory} MB: " \
                      "use LAB_MEMORY=#{MIN_ARM_VIRTUALBOX_MEMORY} or more."
    end

    def check_cpu_level
      version = @machine.provider.driver.version
      return unless RELEASES_FOR_V3.include?(@box.release)
      return if Gem::Version.new(version[/\d+\.\d+/]) >= Gem::Version.new("7.1")

      yield "VirtualBox #{version} may not boot #{@box.release} on this CPU. If the boot hangs, " \
            "run `vagrant destroy` and `#{HostShell.with_variable("LAB_BOX", "centos/stream9")}`."
    end
  end
end
