#include "apps/store/store_arguments.h"

#include <cstdio>

#include "apps/common/command_error.h"
#include "node/config/exchange_config.h"

namespace lockstep {

Result<StoreAccess> StoreAccessOf(const StoreArguments& arguments) {
  ExchangeConfig config;
  if (!arguments.config.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(ReadConfigFile(arguments.config, config));
  }
  return StoreAccess{.location = arguments.location,
                     .s3_settings = arguments.s3_settings,
                     .key_file = arguments.key.empty() ? config.backup_key : arguments.key};
}

int ReportStoreOutcome(const Status& status) {
  std::fflush(stdout);
  return status.ok() ? 0 : FailCommand("cluster", status);
}

}  // namespace lockstep
