require "fileutils"

module TurtleLab
  # Ends a lab whose last machine is gone, as `labctl down` would. The host may have no labctl to call.
  # Lesson progress, an open incident and the user's own files stay.
  class LabRemover
    # The folders of labctl's processes, each with a PID file: the fault daemon, and those of `labctl kube`.
    PROCESSES = "{warden.d,kube.d/*}/pid".freeze
    STATE = %w[warden.d kube.d kept certs ssh-config].freeze
    EXIT_TIMEOUT = 30
    # The removal needs a lock, because libvirt destroys machines in parallel.
    LOCK = Mutex.new

    def initialize(root)
      @root = root
      @state = File.join(root, ".lab")
    end

    # Yields a notice if labctl had a record of the lab.
    def run
      LOCK.synchronize do
        lab = LabConfig.new(@root)
        if lab.recorded?
          remove_state(lab.nodes.map { |node| node["name"] })
          yield "The last machine is gone, so the lab has ended with its faults and settings."
        end
        FileUtils.rm_f(File.join(@root, LabConfig::VARIABLES_FILE))
      end
    end

    private

    def remove_state(nodes)
      FileUtils.rm_f(File.join(@state, "lab.json"))
      Dir.glob(PROCESSES, base: @state).each { |name| end_process(File.join(@state, name)) }
      names = STATE + nodes.flat_map { |node| ["#{node}.log", "ssh-#{node}"] }
      FileUtils.rm_rf(names.map { |name| File.join(@state, name) })
      Dir.rmdir(@state) if Dir.empty?(@state)
    end

    # A PID may have been reused, so only a process that is seen to run in its folder is killed. On a host
    # without /proc, the fault daemon exits by itself once the lab's record is gone.
    def end_process(pid_file)
      pid = File.read(pid_file).to_i
      return unless pid.positive?
      return wait_while { Process.kill(0, pid) } unless File.directory?("/proc/self")

      ours = -> { File.identical?("/proc/#{pid}/cwd", File.dirname(pid_file)) }
      Process.kill(:KILL, pid) if ours.call
      wait_while(&ours)
    rescue Errno::ESRCH, Errno::EPERM
      nil # it has exited, or the PID is now another user's
    end

    def wait_while
      (EXIT_TIMEOUT * 10).times { yield ? sleep(0.1) : break }
    end
  end
end
