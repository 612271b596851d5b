require "fileutils"
require "json"

module TurtleLab
  # Tells which folder owns a machine, and which labs this user has in other folders. Vagrant's own index keeps the old
  # path of a folder that was moved, so each machine also has a claim: a file in Vagrant's home with its folder and
  # network. labctl reads the claims too, and corrects the folder after a move.
  class LabIndex
    Lab = Struct.new(:root, :provider, :prefix, :port_offset)

    # The forwarded ports of two labs lie this far apart, so that a halted lab's ports lead to no other lab.
    PORT_STEP = 20

    def self.claim_file(id)
      Vagrant.user_data_path.join("data/turtlelab/#{id.gsub(/[^\w-]/, "_")}.json")
    end

    def self.release(id)
      FileUtils.rm_f(claim_file(id))
    end

    def initialize(root)
      @root = root
    end

    def claim(machine, lab)
      write_claim(machine.id, "index_uuid" => machine.index_uuid, "provider" => machine.provider_name,
                              "prefix" => lab.prefix, "port_offset" => lab.port_offset)
    end

    # Refuses a copy of a folder, whose records lead to the original's machines, and adopts a folder that was moved.
    def check_ownership
      Dir.glob(".vagrant/machines/*/*/id", base: @root).each do |name|
        id = read(File.join(@root, name))
        claim = read_json(self.class.claim_file(id))
        owner = claim["folder"] || read(File.join(@root, File.dirname(name), "vagrant_cwd"))
        next if owner.empty? || File.identical?(owner, @root)

        refuse_copy(owner) if read(File.join(owner, name)) == id
        write_claim(id, claim)
      end
    end

    def others
      machines = read_json(Vagrant.user_data_path.join("data/machine-index/index")).fetch("machines", {})
      own = MachineRecord.id_files(@root).map { |file| self.class.claim_file(read(file)) }
      claims = (Vagrant.user_data_path.glob("data/turtlelab/*.json") - own).map { |file| read_json(file) }
      claimed = claims.select { |claim| machines.key?(claim["index_uuid"]) }
                      .map { |claim| Lab.new(*claim.values_at("folder", "provider", "prefix", "port_offset")) }
      # A machine of an earlier release has no claim, or after a move one with only its folder.
      folders = claims.map { |claim| claim["folder"] } + machines.values.map { |machine| machine["vagrantfile_path"] }
      claimed + folders.uniq.filter_map { |folder| lab_in(folder) }
    end

    def free_port_offset
      taken = others.map(&:port_offset)
      0.step(by: PORT_STEP).find { |offset| !taken.include?(offset) }
    end

    private

    def refuse_copy(original)
      raise LabError, "This folder is a copy of #{original}, and its records lead to that lab's machines. To make " \
                      "it a lab of its own, delete the folders .vagrant and .lab here, and run `vagrant up`."
    end

    def lab_in(folder)
      return if folder.nil? || File.identical?(folder, @root) || !LabConfig.remembered?(folder)

      lab = LabConfig.new(folder)
      Lab.new(folder, lab.provider, lab.prefix, lab.port_offset)
    rescue LabError
      nil # that folder's own commands report it
    end

    def write_claim(id, values)
      file = self.class.claim_file(id)
      file.dirname.mkpath
      File.write("#{file}.new", JSON.generate(values.merge("folder" => @root)))
      File.rename("#{file}.new", file)
    end

    def read(file)
      File.file?(file) ? File.read(file, encoding: "utf-8").chomp : ""
    end

    # Vagrant's MachineIndex cannot be used, since it takes a lock and needs an environment, which does not exist yet.
    def read_json(file)
      JSON.parse(read(file))
    rescue JSON::ParserError
      {}
    end
  end
end
