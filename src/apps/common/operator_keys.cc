#include "apps/common/operator_keys.h"

#include "node/cluster/cluster_survey.h"

namespace lockstep {

Result<Credentials> FindOperatorKey(const std::string& keys_file) {
  if (!keys_file.empty()) {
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
