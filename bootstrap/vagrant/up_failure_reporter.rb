module TurtleLab
  # A middleware around `vagrant up`. To an error of Vagrant or the provider, it adds the fix if one
  # is known, and says whether the machine is left.
  class UpFailureReporter
    REGISTRY_FIX = "Vagrant's public registry of boxes has closed. Use centos/stream10 or almalinux/10, or name " \
                   "the box's own source in lab.yaml: box: { url: URL } (a .box file or a catalog).".freeze
    # vagrant-libvirt raises Fog's timeout when a guest has not asked for its address.
    NO_ADDRESS = /wait_for timeout/
    NO_ADDRESS_FIX = "The guest did not boot, or got no address. Let the host's firewall pass DHCP on libvirt's " \
                     "bridges. A release 10 needs an x86-64-v3 CPU: on an older one, use LAB_BOX=centos/stream9. " \
                     "To watch a boot, run `vagrant up --no-destroy-on-error`, and `virsh --connect " \
                     "qemu:///system console NAME` with the name that `virsh list` shows.".freeze
    BOOT_ERRORS = [Vagrant::Errors::VMBootTimeout, Vagrant::Errors::VMBootBadState].freeze
    FIXES = {
      NO_ADDRESS => NO_ADDRESS_FIX,
      /VERR_VMX_IN_VMX_ROOT_MODE/ => "KVM holds the CPU: run `sudo modprobe -r kvm_intel`.",
      /VERR_SVM_IN_USE/ => "KVM holds the CPU: run `sudo modprobe -r kvm_amd`.",
      /VERR_VM_DRIVER_NOT_INSTALLED|vboxdrv|terminated unexpectedly during startup/ =>
        "VirtualBox's kernel driver may be missing. On Linux run `sudo modprobe vboxdrv`; with " \
        "Secure Boot the module must be signed. Elsewhere, install VirtualBox again.",
      /VERR_(VMX|SVM)_(NO_|\w*DISABLED)|type\W+kvm|kvm.*No such/i =>
        "There is no hardware virtualization: enable it in the firmware. Without it, libvirt " \
        "works slowly after `export LAB_ACCELERATION=none`.",
      /Network is already in use|conflicts with/ =>
        "The lab's network is in use on this host: choose another, as in " \
        "`#{HostShell.with_variable("LAB_NET", "192.168.57")}`.",
      %r{custom subnet/mask values are not supported} =>
        "VMware Fusion cannot give a private network the lab's addresses: run `vagrant destroy`, " \
        "then `vagrant up --provider virtualbox`.",
      /libvirt-sock|virtqemud-sock|polkit/ =>
        "Start libvirtd, join the group libvirt (`sudo usermod -aG libvirt $USER`), and log in " \
        "again."
    }.freeze

    def initialize(app, _env)
      @app = app
    end

    def call(env)
      @app.call(env)
    rescue LabError, Vagrant::Errors::VagrantInterrupt
      raise
    rescue StandardError => e
      machine = env[:machine]
      lines = [fix(e, machine), remains(machine)].compact
      raise if lines.empty?

      raise LabError, [e.message.strip, "", *lines].join("\n")
    end

    private

    def fix(error, machine)
      return failed_boot_fix(machine) if provisioned?(machine) && boot_failure?(error)

      case error
      when Vagrant::Errors::BoxAddShortNotFound then REGISTRY_FIX
      when Vagrant::Errors::DownloaderError, Vagrant::Errors::BoxMetadataDownloadError,
           Vagrant::Errors::BoxUnpackageFailure, Vagrant::Errors::BoxChecksumMismatch
        download_fix(machine)
      when *BOOT_ERRORS then first_boot_fix(machine)
      else FIXES.find { |pattern, _| error.message.match?(pattern) }&.last
      end
    end

    def provisioned?(machine)
      machine.data_dir.join("provisioned").exist?
    end

    def boot_failure?(error)
      BOOT_ERRORS.include?(error.class) || error.message.match?(NO_ADDRESS)
    end

    # The machine has booted before, so its box suits the CPU. Under libvirt, `vagrant halt` fails on a hung guest.
    def failed_boot_fix(machine)
      failure = "The guest has booted before, but now it does not respond."
      unless machine.provider_name == :libvirt
        return "#{failure} Its console in the provider's window shows why, and " \
               "`vagrant halt --force #{machine.name}` switches it off."
      end

      virsh = "virsh --connect qemu:///system"
      "#{failure} `#{virsh} console #{machine.id}` shows its console. `#{virsh} destroy #{machine.id}` switches it " \
        "off, and does not delete its disk."
    end

    def first_boot_fix(machine)
      failure = "The guest did not boot or cannot be reached."
      if BoxSelector.new(LabConfig.new(machine.env.root_path.to_s)).arm?
        return "#{failure} Its console in the provider's window shows why. Update the provider, " \
               "and run `vagrant reload`."
      end

      "#{failure} A release 10 needs an x86-64-v3 CPU, which some hypervisors hide: run " \
        "`vagrant destroy`, then `#{HostShell.with_variable("LAB_BOX", "centos/stream9")}`."
    end

    def download_fix(machine)
      box = BoxSelector.new(LabConfig.new(machine.env.root_path.to_s)).for(machine.provider_name)
      return REGISTRY_FIX unless box.url

      "The box comes from #{box.source}\n`vagrant up` tries again. Other ways to get a box:\n" \
        "#{box.alternatives}"
    end

    # Vagrant and libvirt remove a new machine after some errors, and keep it after others.
    def remains(machine)
      return unless machine.data_dir.join("id").exist?

      state = if provisioned?(machine)
                "keeps its data: `vagrant up #{machine.name}` tries again."
              else
                "exists but is not ready: `vagrant up` continues, `vagrant destroy` removes it."
              end
      "#{machine.name} #{state}#{BundleBuilder.new(machine.env.root_path.to_s).report_advice}"
    end
  end
end
