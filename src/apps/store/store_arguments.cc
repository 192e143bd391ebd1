#include "apps/store/store_arguments.h"

#include <cstdio>

#include "apps/common/command_error.h"

namespace lockstep {

Result<std::unique_ptr<ObjectStore>> OpenBackupStore(const StoreArguments& arguments) {
  return OpenObjectStore(arguments.location, arguments.s3_settings);
}

int ReportStoreOutcome(const Status& status) {
  std::fflush(stdout);
  return status.ok() ? 0 : FailCommand("cluster", status);
}

}  // namespace lockstep
