// Since 1.10 Packer brings no builder with it, and wants that of every source even with -only.
// `packer init packer` installs these.
// To use the plugins that an older Packer bundles, leave this file out. 1.6 rejects this block.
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
