require "digest"
require "erb"
require "etc"
require "json"
require "rbconfig"

module TurtleLab
  # Chooses the box for a provider: LAB_BOX, else Packer's image, else `box` of lab.yaml. It never
  # raises, because `vagrant halt` and `destroy` must work without a box; `up` reports `problem`.
  class BoxSelector
    DEFAULT = "centos/stream10".freeze
    # The lab.yaml files and lab records of the first releases name this default.
    FORMER_DEFAULT = "bento/centos-stream-10".freeze
    IMAGE = "turtlelab/turtle".freeze
    CATALOG = "packer/output/metadata.json".freeze
    # CentOS publishes boxes for these providers, on x86_64 only.
    CENTOS_KINDS = { virtualbox: "VirtualBox", libvirt: "Libvirt" }.freeze
    SYNTAX = "lab.yaml: write box: NAME, or box: { url: URL } with an optional name and " \
             "sha256 (64 hex digits)".freeze

    def initialize(lab)
      @lab = lab
    end

    # Vagrant may run under Rosetta, where only the kernel's version names the real CPU.
    def arm?
      "#{RbConfig::CONFIG["host_cpu"]} #{Etc.uname[:version]}".match?(/arm64|aarch64/i)
    end

    # Returns the CPU's architecture as box catalogs spell it.
    def architecture
      arm? ? "arm64" : "amd64"
    end

    def for(provider)
      chosen = @lab.variable("LAB_BOX")
      return named(chosen, provider) if chosen

      image(provider) || configured(provider)
    end

    # A machine keeps the box that it was created from, whose settings may include its login.
    def for_machine(name, provider)
      kept = MachineRecord.box(@lab.root, name)
      kept ? Box.new(name: kept["name"], version: kept["version"]) : self.for(provider)
    end

    private

    def configured(provider)
      box = @lab["box"] || DEFAULT
      return downloaded(box) if box.is_a?(Hash)

      named(box == FORMER_DEFAULT ? DEFAULT : box.to_s, provider)
    end

    def named(name, provider)
      case name
      when %r{\Acentos/stream(9|10)\z} then centos(Regexp.last_match(1), provider)
      when %r{\Aalmalinux/(9|10|10-x86_64_v2)\z} then almalinux(Regexp.last_match(1))
      when %r{://} then downloaded("url" => name)
      else Box.new(name: name)
      end
    end

    def centos(stream, provider)
      kind = CENTOS_KINDS[provider]
      return almalinux_for_centos(stream, provider) if arm? || !kind

      # One URL only: Vagrant gives up if any URL of a list is missing.
      url = "https://cloud.centos.org/centos/#{stream}-stream/x86_64/images/" \
            "CentOS-Stream-Vagrant-#{kind}-#{stream}-latest.x86_64.vagrant-#{provider}.box"
      Box.new(name: "turtlelab/centos-stream#{stream}", release: "centos-stream-#{stream}", url: url)
    end

    def almalinux_for_centos(stream, provider)
      box = almalinux(stream)
      box.notice = "CentOS publishes no box for #{provider} on #{architecture}: " \
                   "using AlmaLinux #{stream} instead."
      box
    end

    def almalinux(release)
      Box.new(name: "almalinux/#{release}", release: "almalinux-#{release}",
              url: "https://vagrant.almalinux.org/almalinux/#{release}")
    end

    # Vagrant caches boxes by name, so another URL or checksum must give another name.
    def downloaded(box)
      name, url, sha256 = box.values_at("name", "url", "sha256").map { |value| value&.to_s }
      return unusable(SYNTAX) unless url && (box.keys - %w[name url sha256]).empty?
      return unusable(SYNTAX) if name&.empty? || (sha256 && !sha256.match?(/\A\h{64}\z/))

      url = file_url(url) unless url.include?("://")
      derived = "turtlelab/box-#{Digest::SHA256.hexdigest("#{url} #{sha256}")[0, 12]}"
      Box.new(name: name || derived, derived_name: !name, url: url, sha256: sha256&.downcase)
    end

    def image(provider)
      catalog = JSON.parse(File.read(File.join(@lab.root, CATALOG)))
      build = catalog.fetch("versions").reverse.find do |version|
        version.fetch("providers").any? { |entry| entry["name"] == provider.to_s }
      end
      build && Box.new(name: IMAGE, url: file_url(CATALOG), version: build.fetch("version"),
                       release: build["description"] || catalog["description"])
    rescue Errno::ENOENT
      nil
    rescue StandardError
      unusable("#{CATALOG} cannot be read: remove packer/output, and run packer build again")
    end

    def file_url(file)
      path = File.expand_path(file, @lab.root).delete_prefix("/")
      "file:///#{path.gsub(%r{[^/:]+}) { |part| ERB::Util.url_encode(part) }}"
    end

    def unusable(problem)
      Box.new(name: DEFAULT, problem: problem)
    end
  end
end
