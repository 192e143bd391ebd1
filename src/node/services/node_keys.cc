#include "node/services/node_keys.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <thread>
#include <utility>
#include <vector>

#include "auth/feed/remote_key_source.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/time_units.h"
#include "client/command_builder.h"
#include "lockstep_sbe/CommandHeader.h"
#include "node/config/member_addresses.h"
#include "node/config/member_secret.h"
#include "node/services/service_setup.h"
#include "protocol/entry.h"
#include "protocol/registered_accounts.h"
#include "protocol/rules.h"
#include "sequencer/directory_lock.h"
#include "services/auth/feed_service.h"
#include "services/auth/user_records.h"

namespace lockstep {
namespace {

constexpr std::int64_t kKeysLockWaitNs = 5 * kNsPerSecond;
// How long a starting node waits for the keys. A node with a cached copy could skip the wait.
constexpr std::int64_t kFirstContactMs = 5'000;
// The market stands while a promoted standby starts, and the service's records may be in its own log.
constexpr std::int64_t kPromotedContactMs = 500;
constexpr std::chrono::milliseconds kPollInterval{5};

// Nodes on one machine may share the directory: the first one creates the keys, and the others read
// them.
Result<FileDescriptor> LockKeyDirectory(const std::string& directory) {
  const std::string path = data_part::kKeysLock.In(directory);
  auto lock = OpenFile(path, O_RDWR | O_CREAT);
  if (lock && flock(lock->get(), LOCK_EX) != 0) {
    return std::unexpected(IoError(path, "flock", errno));
  }
  return lock;
}

Result<std::unique_ptr<EmbeddedKeyStore>> OpenLocalKeys(const std::string& directory) {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lock, LockKeyDirectory(directory));
  return EmbeddedKeyStore::Open(directory);
}

}  // namespace

std::string NodeKeys::VisitorKeyPath(const ExchangeConfig& config) {
  return config.KeyDirectory() + "/" + kVisitorKeyFile;
}

Status NodeKeys::EnsureDevAccounts(const AccountNumbers& absent) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lock, LockKeyDirectory(directory_));
  LOCKSTEP_RETURN_IF_ERROR(local_->Load());
  LOCKSTEP_ASSIGN_OR_RETURN(dev_accounts_, EnsureDevKeys(*local_, directory_, dev_feeds_, absent));
  return Status::Ok();
}

Result<std::unique_ptr<NodeKeys>> NodeKeys::Open(const ExchangeConfig& config, bool is_new_market) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto local, OpenLocalKeys(config.KeyDirectory()));
  std::unique_ptr<NodeKeys> keys(new NodeKeys(config, std::move(local)));
  if (config.dev) {
    const AccountNumbers wanted = DevAccounts(config.dev_feeds);
    // Keys from an earlier run show that an empty node is joining an existing cluster, even if no
    // other member has responded.
    const bool is_first_start = std::ranges::none_of(
        wanted, [&](std::uint64_t account) { return keys->local_->HasKeyOf(AccountId(account)); });
    LOCKSTEP_RETURN_IF_ERROR(
        keys->EnsureDevAccounts(is_new_market && is_first_start ? wanted : AccountNumbers()));
  }
  if (!config.auth.service.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(keys->Connect(config));
  } else if (keys->local_->size() == 0 && !config.dev) {
    LogWarning("keys",
               "{}/keys.sealed has none, so no user or operator can log on; with --auth users "
               "create their own (docs/operate/auth.md)",
               config.KeyDirectory());
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto key,
                            MasterKey::Load(data_part::kMasterKey.In(config.KeyDirectory())));
  const KeyStore* const all = keys->layers_ != nullptr
                                  ? static_cast<const KeyStore*>(keys->layers_.get())
                                  : keys->local_.get();
  LOCKSTEP_ASSIGN_OR_RETURN(
      keys->revoked_,
      RevokedKeys::Open(data_part::kRevokedKeys.In(config.data_directory), std::move(key), *all));
  keys->store().signed_routes().SetRequired(config.requires_signed_routes);
  return keys;
}

void NodeKeys::SetOwnNode(RecordLink link) {
  const std::lock_guard lock(own_node_mutex_);
  own_node_ = std::move(link);
}

Result<LogLocation> NodeKeys::LocateLog(const ExchangeConfig& config) {
  LogLocation log{.secret_file = MemberSecretFile(config)};
  for (const ClusterMember& member : config.members) {
    if (config.is_standby || member.id != config.member) {
      log.nodes.push_back(PeerAddressOf(member));
    }
  }
  if (!log.nodes.empty() && std::getenv("LOCKSTEP_MASTER_KEY") == nullptr) {
    const auto key =
        MasterKey::Load(data_part::kMasterKey.In(data_part::kAuth.In(config.data_directory)));
    if (!key) {
      return Error(StatusCode::kInvalidArgument,
                   "every node needs the Auth service's master key (docs/operate/auth.md): " +
                       key.error().message());
    }
  }
  log.own_node = [this](const std::string& request, std::int64_t timeout_ms) {
    const std::lock_guard lock(own_node_mutex_);
    return own_node_ ? own_node_(request, timeout_ms)
                     : Error(StatusCode::kIoError, "it is starting or stopping");
  };
  return log;
}

Status NodeKeys::OpenService(const ExchangeConfig& config) {
  if (!config.auth.secret.empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(feed_secret_, MasterKey::LoadShared(config.auth.secret));
  }
  if (config.auth.service != AuthConfig::kEmbedded) {
    if (!feed_secret_) {
      return {StatusCode::kInvalidArgument,
              "auth.secret must name the file that the Auth service also has"};
    }
    return Status::Ok();
  }
  const std::string directory = data_part::kAuth.In(config.data_directory);
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory));
  UserSettings settings;
  settings.registration_is_open = config.auth.registration_is_open;
  settings.attempts.changes_per_hour = config.customers.auth_changes_per_hour;
  settings.disk_reserve_mib = config.customers.disk_reserve_mib;
  settings.separates_duties = config.second_operator.separates_duties;
  AuthPlace place{.directory = directory, .begin_anew = config.begin_anew};
  if (config.auth.store_is_in_log) {
    LOCKSTEP_ASSIGN_OR_RETURN(place.log, LocateLog(config));
  } else {
    // The same lock as a separate service's, so that a rotation or a move detects this one.
    LOCKSTEP_ASSIGN_OR_RETURN(service_lock_, LockDataDirectory(directory, clock_, kKeysLockWaitNs));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(service_, AuthService::Open(place, settings, clock_));
  return Status::Ok();
}

std::unique_ptr<KeySource> NodeKeys::MakeSource(const ExchangeConfig& config) const {
  if (service_ != nullptr) {
    return std::make_unique<LocalKeySource>(service_->feed());
  }
  return std::make_unique<RemoteKeySource>(config.auth.service, feed_secret_->Copy());
}

Status NodeKeys::Connect(const ExchangeConfig& config) {
  LOCKSTEP_RETURN_IF_ERROR(OpenService(config));
  LOCKSTEP_ASSIGN_OR_RETURN(auto key,
                            MasterKey::Load(data_part::kMasterKey.In(config.KeyDirectory())));
  KeyFeed::Options options;
  options.copy_path = data_part::kKeysCopy.In(config.data_directory);
  options.max_age_ns = config.auth.max_age_ns;
  options.log_line = [](LogLevel level, const std::string& line) { WriteLog(level, "keys", line); };
  options.on_late_account = [this](AccountId account) {
    if (!account.IsNone()) {
      new_accounts_.Add(account);
    }
  };
  options.on_change = [open = options.on_late_account](const KeyChange& change) {
    open(change.account);
  };
  reservations_ = std::make_unique<AccountReservations>(MakeSource(config));
  options.request_reservation = [this](AccountId account) { reservations_->Request(account); };
  feed_ = std::make_unique<KeyFeed>(std::move(options), std::move(key), MakeSource(config),
                                    feed_clock_);
  const bool is_promoted =
      access(data_part::kPromotion.In(config.data_directory).c_str(), F_OK) == 0;
  feed_->AwaitContact(is_promoted && feed_->GetSummary().version != 0 ? kPromotedContactMs
                                                                      : kFirstContactMs);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto own_secret, MasterKey::Random());
  hold_.emplace(feed_->keys(), feed_secret_ ? *feed_secret_ : own_secret);
  layers_ = std::make_unique<LayeredKeyStore>(feed_->keys(), *local_, &*hold_);
  return Status::Ok();
}

void NodeKeys::HoldWhile(std::function<bool()> lasts) {
  if (hold_) {
    hold_->Begin(std::move(lasts));
  }
}

HttpHandler* NodeKeys::MakeHandler(IoThread& loop) {
  if (service_ == nullptr) {
    return nullptr;
  }
  handler_ = std::make_unique<AuthHandler>(
      *service_, loop, std::move(feed_secret_), [this] { AwaitKnown(); }, &store());
  return handler_.get();
}

void NodeKeys::AwaitKnown() const {
  const std::int64_t end_ns = clock_.MonotonicNs() + kNsPerSecond;
  const auto is_known = [this] {
    const auto news =
        service_->vault().ListChanged(kKeyRecords, feed_->GetSummary().version, /*limit=*/1);
    return news && news->records.empty() && !new_accounts_.AnyLeft();
  };
  while (!is_known() && clock_.MonotonicNs() < end_ns) {
    std::this_thread::sleep_for(kPollInterval);
  }
}

void NodeKeys::ReserveExisting(const std::vector<AccountId>& accounts) {
  for (const AccountId account : accounts) {
    static_cast<void>(store().Reserve(account));
  }
  has_reserved_existing_ = true;
}

void NodeKeys::AwaitReservations() const {
  const std::int64_t end_ns = clock_.MonotonicNs() + kFirstContactMs * kNsPerMs;
  while (service_ != nullptr &&
         (!has_reserved_existing_ || reservations_->pending() != 0 ||
          feed_->GetSummary().version == 0) &&
         clock_.MonotonicNs() < end_ns) {
    std::this_thread::sleep_for(kPollInterval);
  }
}

void NodeKeys::AddMetrics(Metrics& metrics) const {
  if (feed_ == nullptr) {
    return;
  }
  if (service_ != nullptr) {
    AddAuthMetrics(metrics, *service_);
  }
  metrics.AddGauge("lockstep_key_feed_age_seconds",
                   "Time since the keys were last in sync with the Auth service", {},
                   [this] { return static_cast<double>(feed_->GetSummary().age_ns) * 1e-9; });
  metrics.AddGauge("lockstep_key_feed_gone_back_timestamp_seconds",
                   "When the Auth service's store was last found to be restored, empty or foreign",
                   {},
                   [this] { return static_cast<double>(feed_->GetSummary().gone_back_ns) * 1e-9; });
  metrics.AddGauge("lockstep_key_feed_keys", "Valid keys of the Auth service", {},
                   [this] { return static_cast<double>(feed_->GetSummary().keys); });
  metrics.AddGauge("lockstep_key_feed_version", "Known version of the service's store", {},
                   [this] { return static_cast<double>(feed_->GetSummary().version); });
}

void NodeKeys::OpenAccounts(std::uint32_t rules, MarketLeader leader,
                            const std::function<bool(std::span<const std::byte>)>& submit) {
  if (rules >= kRulesOfRegisteredAccounts) {
    return new_accounts_.Retire();
  }
  CommandBuilder commands = CommandBuilder::WithoutRequestIds();
  new_accounts_.Step(leader, [&](AccountId account) {
    const std::span<const std::byte> built = commands.CreateAccount(account.value());
    std::vector<std::byte> command(built.begin(), built.end());
    // `rules` may lag behind the log. Under newer rules, this flag keeps the command from adding a
    // row.
    sbe::CommandHeader(SbeBuffer(command.data()), kMessageHeaderBytes, command.size(),
                       sbe::CommandHeader::sbeSchemaVersion())
        .flags(kCommandTargetIsRegistered);
    return submit(command);
  });
}

void NodeKeys::Stop() {
  if (handler_ != nullptr) {
    handler_->Stop();
  }
  if (feed_ != nullptr) {
    feed_->Stop();
  }
}

NodeKeys::~NodeKeys() { Stop(); }

}  // namespace lockstep
