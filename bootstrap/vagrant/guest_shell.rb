require "shellwords"

module TurtleLab
  # Runs commands as root in a machine and shows their output.
  class GuestShell
    # Uploads do not go to /tmp, which may be held in memory.
    FOLDER = "/var/tmp/turtlelab".freeze

    def initialize(machine)
      @machine = machine
    end

    def succeeds?(script)
      command = "sh -ec #{Shellwords.escape(script)} </dev/null"
      status = @machine.communicate.sudo(command, error_check: false) do |_, text|
        @machine.ui.detail(text.scrub.chomp) unless text.scrub.strip.empty?
      end
      status.zero?
    end

    def run(task, script)
      return if succeeds?(script)

      raise LabError, <<~TEXT
        #{@machine.name}: could not #{task}; its output is above.
        #{diagnose}The machine is not ready. Repeat the command to continue, or remove the
        machines: `vagrant destroy`.#{BundleBuilder.new(@machine.env.root_path.to_s).report_advice}
      TEXT
    end

    def write(path, text)
      run("write #{path}", "printf %s #{Shellwords.escape(text)} >#{path}")
    end

    def upload(file, name = File.basename(file))
      @machine.communicate.upload(file, "#{FOLDER}/#{name}")
    end

    def download(name, file)
      @machine.communicate.download("#{FOLDER}/#{name}", file)
    end

    private

    # The script is not uploaded as a file, because the machine's disk may be full.
    def diagnose
      script = Shellwords.escape(File.read(File.expand_path("../diagnose.sh", __dir__)))
      output = +""
      @machine.communicate.sudo("sh -c #{script}", error_check: false) do |_, text|
        output << text.scrub
      end
      output
    end
  end
end
