#include "apps/common/operator_keys.h"

#include <string_view>

#include "base/os/plain_text.h"
#include "base/strings.h"
#include "node/cluster/cluster_survey.h"

namespace lockstep {
namespace {

std::string AssignedValue(std::string_view lines, std::string_view assignment) {
  for (const std::string_view line : SplitAt(lines, '\n')) {
    if (line.starts_with(assignment)) {
      return std::string(Trimmed(line.substr(assignment.size())));
    }
  }
  return {};
}

}  // namespace

Result<Credentials> FindOperatorKey(const std::string& keys_file) {
  if (!keys_file.empty()) {
    const std::string text = ReadTextFile(keys_file).value_or("");
    Credentials printed{.api_key = AssignedValue(text, "LOCKSTEP_API_KEY="),
                        .api_secret = AssignedValue(text, "LOCKSTEP_API_SECRET=")};
    if (!printed.api_key.empty() && !printed.api_secret.empty()) {
      return printed;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(auto keys, ReadKeysFile(keys_file));
    return keys.admin;
  }
  const auto key = EnvironmentKey();
  if (!key) {
    return Error(StatusCode::kInvalidArgument,
                 "pass --keys FILE, or set LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET in the "
                 "environment");
  }
  return *key;
}

void UseKeysForStatus(const std::string& keys_file) {
  if (const auto key = FindOperatorKey(keys_file)) {
    SetStatusKey(*key);
  }
}

}  // namespace lockstep
