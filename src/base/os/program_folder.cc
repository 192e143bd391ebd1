#include "base/os/program_folder.h"

#include <filesystem>
#include <system_error>

namespace lockstep {

std::string BesideProgram(std::string_view name) {
  std::error_code ignored;
  return (std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path() / name).string();
}

}  // namespace lockstep
