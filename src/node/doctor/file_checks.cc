#include "node/doctor/file_checks.h"

#include <fmt/format.h>
#include <grp.h>
#include <limits.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <filesystem>
#include <system_error>
#include <thread>
#include <utility>

#include "auth/crypto/master_key.h"
#include "base/os/data_directory.h"
#include "base/os/shell_command.h"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

struct ServiceUser {
  uid_t id = 0;
  std::string name;
  std::vector<gid_t> groups;  // the primary group comes first
};

// A container's user may have no entry in /etc/passwd; its group is then `group`.
ServiceUser ServiceUserOf(uid_t id, gid_t group) {
  const passwd* const entry = getpwuid(id);
  if (entry == nullptr) {
    return {.id = id, .name = std::to_string(id), .groups = {group}};
  }
  ServiceUser user{.id = id, .name = entry->pw_name, .groups = std::vector<gid_t>(NGROUPS_MAX)};
  int count = NGROUPS_MAX;
  getgrouplist(user.name.c_str(), entry->pw_gid, user.groups.data(), &count);
  user.groups.resize(static_cast<std::size_t>(count));
  return user;
}

Result<ServiceUser> FindServiceUser(const std::string& name, const std::string& data_directory) {
  if (name.empty()) {
    struct stat about{};
    return geteuid() == 0 && stat(data_directory.c_str(), &about) == 0
               ? ServiceUserOf(about.st_uid, about.st_gid)
               : ServiceUserOf(geteuid(), getegid());
  }
  if (const passwd* const entry = getpwnam(name.c_str())) {
    return ServiceUserOf(entry->pw_uid, entry->pw_gid);
  }
  uid_t id = 0;
  const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), id);
  if (error != std::errc() || *end != '\0') {
    return Error(StatusCode::kInvalidArgument, "there is no user " + name);
  }
  return ServiceUserOf(id, id);
}

// Unlike their wrappers in libc, the system calls change only the calling thread.
bool ActAs(const ServiceUser& user) {
  const gid_t group = user.groups.front();
  return user.id == geteuid() ||
         (syscall(SYS_setgroups, user.groups.size(), user.groups.data()) == 0 &&
          syscall(SYS_setresgid, group, group, group) == 0 &&
          syscall(SYS_setresuid, user.id, user.id, user.id) == 0);
}

// A missing file is no fault here: the service creates it, or another check reports it.
bool IsDenied(const fs::path& path, int mode) {
  return access(path.c_str(), mode) != 0 && errno == EACCES;
}

// Returns the first file at or below `path` that this thread cannot change, or an empty path.
fs::path FirstDenied(const fs::path& path, const std::vector<fs::path>& read_only) {
  std::error_code error;
  const bool is_directory = fs::is_directory(path, error);
  const bool is_read_only = std::ranges::find(read_only, path) != read_only.end();
  if (IsDenied(path, R_OK | (is_read_only ? 0 : W_OK) | (is_directory ? X_OK : 0))) {
    return path;
  }
  for (fs::directory_iterator entry(path, error), end; !error && entry != end;
       entry.increment(error)) {
    if (entry->path().filename() == "lost+found" || entry->is_symlink(error)) {
      continue;
    }
    if (fs::path denied = FirstDenied(entry->path(), read_only); !denied.empty()) {
      return denied;
    }
  }
  return {};
}

// Describes why `user` cannot open `denied`, which is at or below `top`, and the remedy.
std::string AccessFault(const ServiceUser& user, const fs::path& denied, const fs::path& top) {
  fs::path closed;
  for (fs::path above = top.parent_path(); above.has_relative_path(); above = above.parent_path()) {
    closed = IsDenied(above, X_OK) ? above : closed;
  }
  if (!closed.empty()) {
    return fmt::format("user {} cannot open {}, because the user may not enter {}", user.name,
                       denied.string(), closed.string());
  }
  // The slash makes both commands follow a data directory that is a link.
  std::error_code ignored;
  return fmt::format(
      "user {0} cannot open {1}: as root, run `chown {3}{0} {2} && chmod {3}u+rwX {2}`", user.name,
      denied.string(), ShellWord((fs::is_directory(top, ignored) ? top / "" : top).string()),
      fs::is_directory(top, ignored) ? "-R " : "");
}

std::vector<std::string> FindAccessFaults(const ExchangeConfig& config,
                                          const std::string& settings_path,
                                          const ServiceUser& user) {
  const fs::path keys = config.key_directory.empty() ? config.data_directory : config.key_directory;
  const std::vector<fs::path> read_only = {settings_path,
                                           config.tls.chain,
                                           config.tls.key,
                                           config.trusted_ca,
                                           config.auth.secret,
                                           config.backup_key,
                                           keys / data_part::kMasterKey.name,
                                           keys / data_part::kSealedKeys.name};
  std::vector<std::string> faults;
  if (const fs::path denied = FirstDenied(config.data_directory, read_only); !denied.empty()) {
    faults.push_back(AccessFault(user, denied, config.data_directory));
  }
  for (const fs::path& file : read_only) {
    if (file.parent_path() != config.data_directory && IsDenied(file, R_OK)) {
      faults.push_back(AccessFault(user, file, file));
    }
  }
  for (const fs::path& file : {keys / data_part::kMasterKey.name, fs::path(config.auth.secret)}) {
    // Root's view of a key that the service reads through its group would be a false alarm.
    if (const auto key = MasterKey::LoadShared(file);
        user.id != 0 && !key && key.error().code() == StatusCode::kInvalidArgument) {
      faults.push_back(key.error().message());
    }
  }
  return faults;
}

}  // namespace

Result<std::vector<MachineCheck>> CheckFileAccess(const ExchangeConfig& config,
                                                  const std::string& settings_path,
                                                  const std::string& user) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto service, FindServiceUser(user, config.data_directory));
  bool has_acted = false;
  std::vector<std::string> faults;
  std::thread([&] {
    has_acted = ActAs(service);
    if (has_acted) {
      faults = FindAccessFaults(config, settings_path, service);
    }
  }).join();
  if (user.empty() && (service.id == 0 || !has_acted)) {
    return std::vector<MachineCheck>{
        {.outcome = CheckOutcome::kAdvice,
         .subject = "files",
         .text =
             "not checked, because root can open any file: name the service's user with --user"}};
  }
  if (!has_acted) {
    return Error(StatusCode::kInvalidArgument, "only root can check for user " + service.name);
  }
  std::vector<MachineCheck> checks;
  checks.reserve(faults.size());
  for (std::string& fault : faults) {
    checks.push_back(
        {.outcome = CheckOutcome::kFault, .subject = "files", .text = std::move(fault)});
  }
  if (checks.empty()) {
    checks.push_back({.outcome = CheckOutcome::kGood,
                      .subject = "files",
                      .text = fmt::format("user {} can open the data and the keys", service.name)});
  }
  return checks;
}

}  // namespace lockstep
