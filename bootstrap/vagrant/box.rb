module TurtleLab
  # A Vagrant box and its source: a file, a catalog, or without `url` the box server.
  #
  # `derived_name` is true if we made up the name. `release` is the guest's release, if known.
  # `vagrant up` prints `notice`, and stops at `problem`.
  Box = Struct.new(:name, :url, :version, :sha256, :derived_name, :release, :notice, :problem,
                   keyword_init: true) do
    def image?
      name == BoxSelector::IMAGE
    end

    # Sets every option, since a provider's override inherits those that it leaves out.
    def apply_to(vm)
      vm.box = name
      vm.box_url = url
      vm.box_version = version
      vm.box_download_checksum_type = sha256 && "sha256"
      vm.box_download_checksum = sha256
    end

    # The URL for messages, without credentials.
    def source
      url&.sub(%r{(?<=://)[^/]*@}, "")&.sub(/\?.*/, "")
    end

    # What a user can do if it cannot be downloaded.
    def alternatives
      others = [HostShell.with_variable("LAB_BOX", "almalinux/10")]
      others = [] if name.start_with?("almalinux/")
      others << "copy the box from another computer: vagrant box add --name #{name} FILE"
      others << "name another source in lab.yaml: box: { url: URL } (a .box file or a catalog)"
      others << "build the image with Packer (packer/README.md)"
      others.map { |line| "  #{line}" }.join("\n")
    end
  end
end
