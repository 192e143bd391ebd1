#include "base/os/program_folder.h"

#include <filesystem>
#include <system_error>

namespace lockstep {

std::string ProgramPath() {
  std::error_code ignored;
  return std::filesystem::read_symlink("/proc/self/exe", ignored).string();
}

std::string BesideProgram(std::string_view name) {
  return (std::filesystem::path(ProgramPath()).parent_path() / name).string();
}

}  // namespace lockstep
