#include "apps/setup/service_keys.h"

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string_view>
#include <system_error>

#include "base/hex.h"
#include "base/os/shell_command.h"
#include "base/strings.h"
#include "layout/bundle_maker.h"
#include "layout/exchange_directory.h"

namespace lockstep::setup {

// Nobody knows the user's password. The name is random, so that no customer can have taken it.
Result<TextsByName> CreateServiceKey(
    const std::string& name, const std::string& auth,
    const std::function<Result<std::string>(const std::string& script)>& run) {
  const bool is_coordinator = name == kCoordinatorKeyName;
  const std::string user =
      (is_coordinator ? "coordinator-" : "feed-") + HexEncode(AsBytes(RandomBytes(4)));
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto output,
      run(fmt::format("head -c 24 /dev/urandom | base64 | {0} user create {1}{2} && "
                      "{0} key create {1} --permissions {3} --label {4} && {0} key list {1}",
                      auth, user, is_coordinator ? " --operator" : "",
                      is_coordinator ? "READ,ADMIN" : "FEED", ShellWord(name))));
  TextsByName printed = ParseFields(output);
  constexpr std::string_view kAccount = " account=";
  const std::size_t account = output.rfind(kAccount);
  if (account == std::string::npos || printed["LOCKSTEP_API_SECRET"].empty()) {
    return Error(StatusCode::kIoError, "`lockstep auth` has printed no key for " + name);
  }
  return TextsByName{
      {"LOCKSTEP_API_KEY", printed["LOCKSTEP_API_KEY"]},
      {"LOCKSTEP_API_SECRET", printed["LOCKSTEP_API_SECRET"]},
      {"ACCOUNT",
       std::to_string(LeadingNumber<std::uint64_t>(output.substr(account + kAccount.size())))}};
}

std::string OwnProgramWord() {
  std::error_code ignored;  // the shell reports a missing program
  return ShellWord(std::filesystem::read_symlink("/proc/self/exe", ignored).string());
}

}  // namespace lockstep::setup
