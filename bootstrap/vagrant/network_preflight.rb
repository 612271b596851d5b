require "ipaddr"
require "socket"

module TurtleLab
  # Checks that the lab's /24 is free on the host and inside the machines.
  class NetworkPreflight
    Interface = Struct.new(:name, :address, :network)

    # The network of each machine's first adapter.
    MANAGEMENT = { virtualbox: "10.0.2", libvirt: "192.168.121" }.freeze
    # VirtualBox allows host-only networks only here.
    CANDIDATES = (56..63).map { |number| "192.168.#{number}" }.freeze

    def self.host_interfaces
      Socket.getifaddrs.filter_map do |interface|
        next unless interface.addr&.ipv4?

        address = interface.addr.ip_address
        network = IPAddr.new(address).mask(prefix_length(interface.netmask))
        Interface.new(interface.name, address, network)
      end
    end

    # The mask is read from its bytes: macOS omits a mask's trailing zeros, so it is no valid address. Windows may
    # report none.
    def self.prefix_length(netmask)
      mask = netmask&.to_sockaddr&.byteslice(4, 4) || ""
      bits = mask.unpack1("B*").count("1")
      bits.zero? ? 32 : bits
    end

    def initialize(lab, provider, interfaces = self.class.host_interfaces)
      @lab = lab
      @provider = provider
      @interfaces = interfaces
    end

    # Yields a warning for an overlap that the machines can start with.
    def run
      if MANAGEMENT[@provider] == @lab.prefix
        raise LabError, "#{@provider} itself uses #{@lab.prefix}.0/24 in each machine. #{fix}"
      end

      check_other_labs
      other = overlapping(@lab.prefix).find { |interface| !provider_owns?(interface) } or return
      overlap = "The lab's network #{@lab.prefix}.0/24 overlaps this host's #{other.name} " \
                "(#{other.address}/#{other.network.prefix})"
      raise LabError, "#{overlap}. #{fix}" if joined_by_host? && inside?(other)

      yield "#{overlap}: the lab hides those addresses, which may include your name server. #{fix}"
    end

    private

    # Two labs on one network would have the same addresses and member IDs, and mix their data.
    def check_other_labs
      other = joined_labs.find { |lab| lab.prefix == @lab.prefix }
      return unless other && joined_by_host?

      place = "#{other.root}#{" (since moved or deleted)" unless File.directory?(other.root)}"
      raise LabError, "The lab in #{place} already has the network #{@lab.prefix}.0/24, and " \
                      "#{@provider} cannot keep two labs apart on it. #{fix}"
    end

    # Halted labs count too, although the host does not show their networks.
    def joined_labs
      @joined_labs ||= LabIndex.new(@lab.root).others.select do |lab|
        lab.provider != "virtualbox" || LabConfig.host_only?(lab.prefix)
      end
    end

    def joined_by_host?
      @provider != :virtualbox || @lab.host_only?
    end

    def inside?(interface)
      interface.address.start_with?("#{@lab.prefix}.")
    end

    def overlapping(prefix)
      network = IPAddr.new("#{prefix}.0/24")
      @interfaces.select { |it| it.network.include?(network) || network.include?(it.network) }
    end

    # The host's own end of a private network has the first address.
    def provider_owns?(interface)
      joined_by_host? && interface.address == "#{@lab.prefix}.1" &&
        (@provider != :libvirt || interface.name.start_with?("virbr"))
    end

    def fix
      free = (CANDIDATES - joined_labs.map(&:prefix)).find { |prefix| overlapping(prefix).empty? } || "172.30.0"
      first = @lab.recorded? || @lab.machines? ? "`labctl down` and then " : ""
      "Choose another network: #{first}`#{HostShell.with_variable("LAB_NET", free)}`."
    end
  end
end
