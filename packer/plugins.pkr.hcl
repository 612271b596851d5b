// `packer init packer` installs these plugins. Packer 1.10 and later bundle no builders, and require the plugin of
// every source even if -only selects one. Older versions bundle them, and are run without this file, which 1.6 rejects.
packer {
  required_plugins {
    qemu = {
      source  = "github.com/hashicorp/qemu"
      version = ">= 1.1.0"
    }
    // Releases from mid-2026 on rename "IDE Controller" to "IDE": change the arm64 source together
    // with this version.
    virtualbox = {
      source  = "github.com/hashicorp/virtualbox"
      version = "= 1.1.3"
    }
    vagrant = {
      source  = "github.com/hashicorp/vagrant"
      version = ">= 1.1.0"
    }
  }
}
