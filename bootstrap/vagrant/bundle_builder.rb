require "fileutils"
require "rubygems/package"
require "zlib"

module TurtleLab
  # Provides the archive of programs that machines install (see packaging/bundle). A folder from
  # `labctl init` has it ready. A checkout builds it: on the host, or in one machine where
  # the host is Windows or has no JDK 25. For Windows, that machine also builds the host's labctl.
  class BundleBuilder
    NAME = "turtlelab.tar.gz".freeze
    BUILT = "packaging/target/bundle/#{NAME}".freeze
    WINDOWS_JAR = "features/target/turtlelab-test.jar".freeze
    BESIDE_MODULES = %w[.mvn LICENSE README.md Vagrantfile bootstrap docs labs mvnw
                        pom.xml].freeze
    BUILD_TIMEOUT = 3600
    # The build needs a lock, because libvirt brings machines up in parallel.
    LOCK = Mutex.new

    def initialize(root)
      @root = root
    end

    def file
      path(checkout? ? BUILT : NAME)
    end

    def built_in_guest?
      return false unless checkout?
      return true if HostShell.windows?

      !system("sh", path("labctl/bin/find-java"), "javac", out: File::NULL, err: File::NULL)
    end

    def build(guest, ui)
      built_in_guest? ? build_in_guest(guest, ui) : build_on_host(ui)
    end

    # The commit of a checkout that has neither changes nor a bundle. An image of that commit needs no build.
    def unbuilt_commit
      return if !checkout? || File.exist?(file)

      describe = %w[git --git-dir=.git describe --always --dirty --abbrev=8 --exclude=*]
      IO.popen(describe, chdir: @root, err: File::NULL, &:read)[/\A\h+$/]
    rescue Errno::ENOENT
      nil # the host has no Git
    end

    def build_on_host(ui)
      return check_present unless checkout?

      result = LOCK.synchronize do
        Vagrant::Util::Subprocess.execute(
          path("packaging/bundle"), notify: %i[stdout stderr], timeout: BUILD_TIMEOUT
        ) { |_, text| ui.detail(text.chomp) }
      end
      raise LabError, "The build failed; the cause is printed above." unless result.exit_code.zero?
    end

    def host_has_labctl?
      !HostShell.windows? || [WINDOWS_JAR, "labctl/lib/windows.jar"].any? { |jar| File.exist?(path(jar)) }
    end

    def report_advice
      host_has_labctl? ? " For a bug report: `labctl doctor --report`." : ""
    end

    private

    def build_in_guest(guest, ui)
      LOCK.synchronize do
        next if current?

        ui.info("Building the programs in this machine, which takes some minutes...")
        upload_sources(guest)
        guest.run("build the programs", <<~SCRIPT)
          cd #{GuestShell::FOLDER}
          sh dependencies.sh jdk >/dev/null
          export MAVEN_OPTS=-Xmx400m # the default, a quarter of the memory, is too little
          umask 022
          mkdir source
          tar -C source --touch -xzf source.tar.gz
          timeout #{BUILD_TIMEOUT} source/packaging/bundle --portable
        SCRIPT
        build_for_windows(guest) if HostShell.windows?
        download(guest, BUILT)
      end
    end

    def build_for_windows(guest)
      guest.run("build labctl for this host", <<~SCRIPT)
        cd #{GuestShell::FOLDER}
        export MAVEN_OPTS=-Xmx400m
        umask 022
        timeout #{BUILD_TIMEOUT} source/labctl/launcher/build features
      SCRIPT
      download(guest, WINDOWS_JAR)
    end

    def download(guest, name)
      FileUtils.mkdir_p(File.dirname(path(name)))
      guest.download("source/#{name}", path("#{name}.new"))
      File.rename(path("#{name}.new"), path(name))
    rescue Errno::EACCES
      raise LabError, "#{name} cannot be replaced. Windows forbids that while labctl runs: " \
                      "end `labctl view` and other commands, and repeat this one."
    end

    def current?
      return false unless File.exist?(file) && host_has_labctl?

      sources.none? { |name| File.mtime(path(name)) > File.mtime(file) }
    end

    def path(name)
      File.join(@root, name)
    end

    def checkout?
      File.exist?(path("packaging/bundle"))
    end

    def check_present
      return if File.exist?(file)

      raise LabError, "#{file} is missing: run `labctl init --driver vagrant` in an empty " \
                      "folder and copy it from there."
    end

    def sources
      modules = Dir.glob("*/pom.xml", base: @root).map { |pom| File.dirname(pom) }
      patterns = (modules + BESIDE_MODULES).flat_map { |top| [top, "#{top}/**/*"] }
      Dir.glob(patterns, base: @root).grep_v(%r{/target/}).select { |n| File.file?(path(n)) }
    end

    def upload_sources(guest)
      archive = "#{file}.source"
      FileUtils.mkdir_p(File.dirname(archive))
      Zlib::GzipWriter.open(archive) do |gzip|
        Gem::Package::TarWriter.new(gzip) { |tar| sources.each { |name| add(tar, name) } }
      end
      guest.upload(archive, "source.tar.gz")
    ensure
      FileUtils.rm_f(archive)
    end

    # Windows has no execute permission to copy.
    def add(tar, name)
      bytes = File.binread(path(name))
      mode = bytes.start_with?("#!") ? 0o755 : 0o644
      tar.add_file_simple(name, mode, bytes.size) { |entry| entry.write(bytes) }
    end
  end
end
