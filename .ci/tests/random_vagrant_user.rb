require "fileutils"
require "json"
require "minitest/autorun"
require "open3"

# A user who mixes Vagrant's commands with faults, puts, a new member and edits of lab.yaml, copies and moves the
# folder, and defines a machine for a client. Afterwards `vagrant up`, `labctl start` and labctl's advice must give a
# healthy lab, with every key that a majority of the machines still had. If all machines were replaced, the lab must be
# as lab.yaml says. No process of labctl may outlive the lab. `.ci/virtualbox random` runs this test in a clone.
class RandomVagrantUserTest < Minitest::Test
  MOVES = %i[halt suspend resume reload up destroy destroy snapshot power_off delete
             fault heal put start add edit].freeze
  # Each seed makes each of these once. They have a generator of their own, so that a seed keeps its other moves.
  FOLDER_MOVES = %i[copy_folder move_folder define_client].freeze
  FAULTS = ["isolate %s", "kill %s", "pause %s", "clock-offset %s +1h", "disk-slow %s 20ms"].freeze
  MOVES_PER_SEED = 6
  MAX_REPAIR_STAGES = 6
  TIMED_OUT = 124

  ENV.fetch("SEEDS", "1").split.each do |seed|
    define_method("test_seed_#{seed}") { play(Integer(seed)) }
  end

  def setup
    @home = Dir.pwd
    @lab_file = File.read("lab.yaml")
    @vagrantfile = File.read("Vagrantfile")
    @keys = 0
    @holders = {} # for each acknowledged key, the machines that were seen to have it and have kept their disks
    @written = { nodes: 3, quota: nil }
  end

  def teardown
    attempt("labctl down")
    attempt("vagrant destroy --force") if @has_client
    File.write("lab.yaml", @lab_file)
    File.write("Vagrantfile", @vagrantfile)
    File.rename(Dir.pwd, @home)
  end

  private

  def play(seed)
    @random = Random.new(seed)
    puts "== seed #{seed}"
    boot_all
    demand("labctl start")
    put
    fault
    order = Random.new(-seed - 1)
    before = FOLDER_MOVES.shuffle(random: order).group_by { order.rand(MOVES_PER_SEED) }
    MOVES_PER_SEED.times do |number|
      before.fetch(number, []).each { |move| send(move) }
      send(pick(MOVES))
    end
    boot_all
    attempt("labctl start --timeout 20s")
    check(follow_advice)
    demand("vagrant ssh client --command", "bash -c 'exec 3<>/dev/tcp/turtle1/2379'")
    demand("labctl down")
    check_ended
    puts "== seed #{seed} passed"
  end

  %w[halt suspend resume reload].each do |command|
    define_method(command) do
      names = one_or_all
      # VirtualBox has nothing to resume or save in other states.
      names &= machines_in("saved") if command == "resume"
      names &= machines_in("running") if command == "suspend"
      demand("vagrant #{command} #{names.join(" ")}") unless names.empty?
    end
  end

  def up
    name = pick(machines)
    name && pick([true, false]) ? demand("vagrant up #{name}") : boot_all
  end

  def boot_all
    is_new = machines.empty?
    demand("vagrant up")
    return unless is_new

    @expected = @written
    assert_empty(labctl_processes)
    assert_equal(@expected[:nodes], machines.size)
    assert_empty(JSON.parse(demand("labctl fault list --json")))
  end

  def destroy
    names = one_or_all
    demand("vagrant destroy --force #{names.join(" ")}")
    lose_disks(names)
    check_ended if machines.empty?
  end

  def delete
    names = one_or_all
    names.each { |name| demand("VBoxManage unregistervm #{id_of(name)} --delete") }
    lose_disks(names)
  end

  def power_off
    one_or_all.each { |name| demand("VBoxManage controlvm #{id_of(name)} poweroff") }
  end

  # A machine goes back to before a write that it may have acknowledged.
  def snapshot
    names = one_or_all
    return if names.empty?

    demand("vagrant snapshot push #{names.join(" ")}")
    key = put
    demand("vagrant snapshot pop #{names.join(" ")}")
    @holders[key] -= names if @holders.key?(key)
  end

  # The programs are left out, since they are large.
  def copy_folder
    copy = "#{@home} copy"
    return if machines.empty?

    puts "$ cp -a the folder"
    FileUtils.mkdir(copy)
    system("cp", "-a", *Dir.glob("{Vagrantfile,bootstrap,lab.yaml,.vagrant,.lab}"), copy, exception: true)
    before = machines
    path = "#{Dir.pwd}/labctl/bin:#{ENV.fetch("PATH")}"
    ["labctl ctl put copied yes", "labctl down", "vagrant destroy --force"].each do |command|
      output, result = Open3.capture2e({ "PATH" => path }, *command.split, chdir: copy)
      refute_predicate(result, :success?, "#{command} in a copy: #{output}")
      assert_match(/is a copy of .*delete the folders/, output)
    end
    assert_equal(before, machines)
  ensure
    FileUtils.rm_rf(copy)
  end

  def move_folder
    puts "$ mv the folder"
    File.rename(Dir.pwd, "#{@home} moved")
    refute_match(/key.* refused/, attempt("labctl status").first)
  end

  def define_client
    puts "$ define a client in the Vagrantfile"
    File.write("Vagrantfile", @vagrantfile.sub(/# (config.vm.define."client")/, '\1'))
    @has_client = true
    demand("vagrant up client")
  end

  def fault
    attempt("labctl fault add #{format(pick(FAULTS), pick(machines) || "turtle1")}")
  end

  def heal
    attempt("labctl fault heal --all")
  end

  def start
    attempt("labctl start --timeout 20s")
  end

  def add
    attempt("labctl add turtle4")
  end

  def edit
    @written = { nodes: pick([1, 3]), quota: "#{@random.rand(16..99)}M" }
    puts "$ edit lab.yaml: #{@written}"
    File.write("lab.yaml", "nodes: #{@written[:nodes]}\nsettings: { quota-backend-bytes: #{@written[:quota]} }\n")
  end

  def put
    key = "key#{@keys += 1}"
    return key if machines.empty? || !attempt("labctl ctl put #{key} stored").last.success?

    @holders[key] = machines.select do |name|
      attempt("labctl exec #{name} -- etcdctl get #{key} --consistency=s").first.include?("stored")
    end
    key
  end

  def lose_disks(names)
    @holders.transform_values! { |holders| holders - names }
  end

  # Returns the status of the healthy lab.
  def follow_advice
    MAX_REPAIR_STAGES.times do
      output, result = attempt("labctl status --json", quiet: true)
      cluster = JSON.parse(output).first.fetch("cluster")
      plan = cluster.fetch("plan", [])
      return demand("labctl status") if result.success? && plan.empty?

      puts cluster["causes"]
      plan.each do |step|
        refute_empty(step.fetch("command"), step["text"])
        attempt("labctl #{step["command"].join(" ")}")
      end
    end
    flunk("the advice does not repair the lab:\n#{attempt("labctl status").first}")
  end

  def check(status)
    assert_match(/\b#{machines.size} (are|is) voting/, status)
    assert_equal([@expected[:quota]], [status[/quota-backend-bytes=(\w+)/, 1]])
    kept = @holders.select { |_, holders| 2 * holders.size > machines.size }.keys
    assert_empty(kept - demand("labctl ctl get key --prefix --keys-only").split, "acknowledged keys are lost")
  end

  def check_ended
    assert_empty(labctl_processes)
    refute_path_exists(".lab")
  end

  # Those of the machines are in other PID namespaces.
  def labctl_processes
    `pgrep --list-full --full --ns #{Process.pid} --nslist pid '[t]urtlelab.labctl|[.]lab/ssh-'`.lines
  end

  def machines
    existing = `VBoxManage list vms`
    Dir.glob(".vagrant/machines/*/virtualbox/id").select { |file| existing.include?(File.read(file)) }
       .map { |file| file.split("/")[2] } - ["client"]
  end

  def machines_in(state)
    machines.select { |name| `VBoxManage showvminfo #{id_of(name)}`.include?("VMState=\"#{state}\"") }
  end

  def id_of(name)
    File.read(".vagrant/machines/#{name}/virtualbox/id")
  end

  def one_or_all
    one = [pick(machines)].compact
    @random.rand(3).zero? ? machines : one
  end

  # It draws one number whatever the list's length, so that a seed keeps its moves.
  def pick(choices)
    choices[(@random.rand * choices.size).floor]
  end

  def demand(command, *last_words)
    output, result = attempt(command, *last_words)
    assert_predicate(result, :success?, command)
    output
  end

  # The command may fail, but must neither hang nor crash.
  def attempt(command, *last_words, quiet: command.start_with?("vagrant"))
    puts "$ #{command}"
    $stdout.flush
    output, errors, result = Open3.capture3("timeout", "900", *command.split, *last_words)
    print((quiet ? errors : errors + output).gsub(/^(?=.)/, "    "))
    refute_equal(TIMED_OUT, result.exitstatus, command)
    refute_match(/^\s+(at turtlelab|from .*\.rb:)/, errors)
    [output, result]
  end
end
