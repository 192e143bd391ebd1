#include "apps/deploy/layout/host_role.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "apps/deploy/layout/host_bundle.h"
#include "base/os/data_owner.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "node/promotion/promotion_record.h"

namespace lockstep::setup {
namespace {

constexpr std::string_view kFormerData = "former-";

std::string_view ClusterIn(std::string_view identity) {
  return identity.substr(std::min(identity.find(" of "), identity.size()));
}

bool TakesOver(const HostRole& installed, const HostRole& wanted) {
  return IsStandbyRole(installed.identity) && wanted.identity.starts_with("member 0 ") &&
         wanted.moves == installed.moves + 1;
}

}  // namespace

Status CheckRole(const HostRole& installed, const HostRole& wanted,
                 const std::string& data_directory, bool before_promotion) {
  if (wanted.moves == installed.moves
          ? wanted.identity != installed.identity
          : ClusterIn(wanted.identity) != ClusterIn(installed.identity)) {
    return {StatusCode::kInvalidArgument, fmt::format("this host is {}, but the bundle is for {}",
                                                      installed.identity, wanted.identity)};
  }
  if (wanted.moves < installed.moves) {
    return {StatusCode::kInvalidArgument, "this bundle is from before the cluster's last move"};
  }
  if (wanted.moves == installed.moves || !IsStandbyRole(installed.identity)) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto promotion, ReadPromotionRecord(data_directory));
  if (!TakesOver(installed, wanted)) {
    return promotion ? Status(StatusCode::kInvalidArgument,
                              "this standby has been promoted, and can only become member 0")
                     : Status::Ok();
  }
  return before_promotion || (promotion && promotion->is_done)
             ? Status::Ok()
             : Status(StatusCode::kInvalidArgument, "this standby has not been promoted");
}

bool IsLeftBehind(const HostRole& installed, const HostRole& wanted) {
  return wanted.moves > installed.moves && !TakesOver(installed, wanted);
}

Status SetFormerDataAside(const std::string& data_directory, std::int64_t moves) {
  const std::string aside = fmt::format("{}/{}{}", data_directory, kFormerData, moves);
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(aside));
  LOCKSTEP_RETURN_IF_ERROR(ChownToParentOwner(aside));
  std::error_code error;
  const std::vector<std::filesystem::path> parts(
      std::filesystem::directory_iterator(data_directory, error), {});
  if (error) {
    return IoError(data_directory, "opendir", error.value());
  }
  for (const std::filesystem::path& part : parts) {
    if (const std::string name = part.filename();
        !name.starts_with(kFormerData) && name != "lost+found") {
      LOCKSTEP_RETURN_IF_ERROR(RenameFile(part, aside + "/" + name));
    }
  }
  fmt::print("moved   the old cluster's data to {}\n", aside);
  LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(aside));
  return SyncDirectory(data_directory);
}

}  // namespace lockstep::setup
