require "json"
require "uri"

module TurtleLab
  # Checks the source of a box that Vagrant is about to download, before the long build. Uses
  # Vagrant's downloader, so the user's proxy and certificates apply.
  class BoxPreflight
    # Vagrant itself would wait forever for a server that does not respond.
    DOWNLOAD_LIMITS = %w[--connect-timeout 10 --speed-limit 1 --speed-time 120].freeze
    PROBE_LIMIT = %w[--max-time 15].freeze
    MAX_CATALOG_BYTES = 20 << 20
    # A plugin may add credentials to the real download.
    NEEDS_CREDENTIALS = /error: 40[13]\b/

    def initialize(machine, box, architecture)
      @machine = machine
      @config = machine.config.vm
      @box = box
      @architecture = architecture
      @copy = machine.data_dir.join("catalog.json")
    end

    def run
      @config.box_extra_download_options.unshift(*DOWNLOAD_LIMITS)
      text = catalog_text or return
      check_catalog(parse(text))
    rescue Vagrant::Errors::DownloaderError => e
      cause = e.extra_data[:message].to_s.strip
      return if cause.match?(NEEDS_CREDENTIALS)

      refuse("Cannot download the box from #{@box.source}\n#{cause}\n" \
             "Check the network and https_proxy, then repeat the command.")
    end

    private

    # Returns the catalog, or nil if Vagrant would treat the source as a box file.
    def catalog_text
      case @box.url
      when %r{\Afile://(.*)} then read_file(Regexp.last_match(1))
      when /\Ahttps?:/i then fetch
      end
    end

    def read_file(path)
      path = URI::DEFAULT_PARSER.unescape(path).sub(%r{\A/(?=[a-z]:)}i, "")
      refuse("The box #{path} does not exist.") unless File.file?(path)
      return if File.size(path) > MAX_CATALOG_BYTES

      File.read(path) if File.read(path, 64)&.match?(/\A\s*\{/)
    end

    def fetch
      downloader = Vagrant::Util::Downloader.new(@box.url, @copy, download_options)
      type = downloader.head.scan(/^Content-Type: (.+)$/i).flatten.last
      return unless type&.include?("application/json")

      downloader.download!
      @copy.read.tap { @copy.delete }
    end

    def download_options
      options = %i[ca_cert ca_path client_cert insecure location_trusted].to_h do |name|
        [name, @config.public_send("box_download_#{name}")]
      end
      options.merge(headers: ["Accept: application/json"],
                    box_extra_download_options: PROBE_LIMIT + @config.box_extra_download_options)
    end

    def parse(text)
      catalog = JSON.parse(text)
      return catalog if catalog.is_a?(Hash) && catalog["name"] && catalog["versions"].is_a?(Array)

      raise JSON::ParserError
    rescue JSON::ParserError
      refuse("#{@box.source} is neither a box nor a catalog of boxes.")
    end

    def check_catalog(catalog)
      name = catalog["name"]
      raise LabError, "lab.yaml: remove sha256, since a catalog has its own." if @box.sha256
      unless name == @box.name || @box.derived_name
        raise LabError, "The catalog #{@box.source} has the box #{name}, not #{@box.name}. " \
                        "Correct or remove the name in lab.yaml."
      end

      versions = usable_versions(catalog)
      if versions.empty?
        refuse("#{@box.source} has no box for #{@machine.provider_name} on #{@architecture}.")
      end
      # Vagrant insists on the catalog's name, and ignores architectures before 2.4.
      ambiguous = !Vagrant.version?(">= 2.4") && entries(catalog).any? { |it| foreign?(it) }
      use_copy(versions) if name != @box.name || ambiguous
    end

    def usable_versions(catalog)
      formats = Array(@machine.provider_options[:box_format] || @machine.provider_name).map(&:to_s)
      catalog["versions"].grep(Hash).filter_map do |version|
        providers = providers_of(version).select do |entry|
          formats.include?(entry["name"]) && !foreign?(entry)
        end
        version.merge("providers" => providers) unless providers.empty?
      end
    end

    def providers_of(version)
      Array(version["providers"]).grep(Hash)
    end

    def entries(catalog)
      catalog["versions"].grep(Hash).flat_map { |version| providers_of(version) }
    end

    def foreign?(entry)
      ![nil, "unknown", @architecture].include?(entry["architecture"])
    end

    def use_copy(versions)
      @copy.write(JSON.generate(name: @box.name, versions: versions))
      @config.box_url = [@copy.to_s]
    end

    def refuse(cause)
      raise LabError, "#{cause}\nNo machine was created. Other ways to get a box:\n" \
                      "#{@box.alternatives}"
    end
  end
end
