#include "node/promotion/fence_keeper.h"

#include <algorithm>
#include <chrono>
#include <expected>
#include <utility>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/time_units.h"
#include "net/web/metrics.h"
#include "node/cluster/cluster_identity.h"
#include "node/config/exchange_config.h"
#include "node/config/member_addresses.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {
namespace {

// Urgent requests leave at this interval without waiting for earlier ones. Each then has a new
// connection, so TCP's back-off does not delay the first contact after a cut.
constexpr std::chrono::milliseconds kFenceTick{100};
constexpr std::int64_t kLeaseRenewalNs = 250 * kNsPerMs;

std::string DescribeFence(const Fence& fence) {
  return "fenced: the standby at " + fence.standby + " has replaced this cluster";
}

}  // namespace

FenceKeeper::FenceKeeper(const ExchangeConfig& config, const StateMachineDriver& driver,
                         IngressGate& gate)
    : config_(config),
      driver_(driver),
      // The sequencer reports an unreadable file.
      log_base_(ReadLogBase(config.data_directory).value_or(0)),
      channel_(FenceChannel::Open(config)),
      gate_(gate) {}

FenceKeeper::~FenceKeeper() { loop_.Stop(); }

Result<std::unique_ptr<FenceKeeper>> FenceKeeper::Start(const ExchangeConfig& config,
                                                        const StateMachineDriver& driver,
                                                        IngressGate& gate) {
  std::unique_ptr<FenceKeeper> keeper(new FenceKeeper(config, driver, gate));
  const std::scoped_lock lock(keeper->mutex_);
  LOCKSTEP_RETURN_IF_ERROR(keeper->Load());
  return keeper;
}

Status FenceKeeper::Load() {
  const std::string& data = config_.data_directory;
  const auto own = ReadFenceFile(data_part::kFence.In(data));
  const auto predecessor = ReadFenceFile(data_part::kPredecessorFence.In(data));
  if (!own || !predecessor) {
    return own ? predecessor.error() : own.error();
  }
  if (!channel_ && (config_.standby || *own || *predecessor)) {
    return channel_.error();
  }
  if (config_.is_standby) {
    const auto granted = ReadGrantedLease(data);
    granted_seconds_ = granted.value_or(0);
    return granted ? Status::Ok() : granted.error();
  }
  if (config_.standby) {
    contacts_.push_back({.kind = Kind::kStandby, .address = PeerAddressOf(*config_.standby)});
    is_waived_ = config_.standby_lease_seconds != 0 &&
                 ReadWholeTextFile(data_part::kLeaseWaived.In(data)).has_value();
    UpdateGate();
    StartSending();
  }
  for (const ClusterMember& member : config_.members) {
    if (member.id != config_.member) {
      contacts_.push_back({.kind = Kind::kMember, .address = PeerAddressOf(member)});
    }
  }
  if (*own && IsMeant(**own, true)) {
    is_fence_stored_ = true;
    Obey(**own);
  }
  if (*predecessor) {
    Deliver(**predecessor);
  }
  return Status::Ok();
}

// ---- sending ----

void FenceKeeper::StartSending() {
  if (std::exchange(is_sending_, true)) {
    return;
  }
  const auto send = [this] {
    const std::scoped_lock lock(mutex_);
    SendDue();
  };
  loop_.Post(send);
  loop_.Every(kFenceTick, send);
  loop_.Start();
}

std::int64_t FenceKeeper::IntervalNs(const Contact& contact) const {
  switch (contact.kind) {
    case Kind::kStandby:
      return fence_ ? INT64_MAX : contact.responds ? kLeaseRenewalNs : 0;
    case Kind::kMember:
      return fence_ && !contact.is_fenced ? 0 : kNsPerSecond;
    case Kind::kOldMember:
      break;
  }
  // Even a fenced member is notified again, because it may lose its disk.
  return contact.is_fenced || contact.responds ? kNsPerSecond : 0;
}

void FenceKeeper::SendDue() {
  for (Contact& contact : contacts_) {
    const std::int64_t now_ns = IngressGate::NowNs();
    if (now_ns - contact.sent_ns < IntervalNs(contact)) {
      continue;
    }
    contact.sent_ns = now_ns;
    FenceMessage request{.fence = fence_, .log_base = log_base_};
    if (contact.kind == Kind::kStandby) {
      request.standby = config_.standby->rest;
      request.lease_seconds = config_.standby_lease_seconds;
    } else if (contact.kind == Kind::kOldMember) {
      request.fence = predecessor_;
    } else if (!contact.has_predecessor) {
      request.predecessor = predecessor_;
    }
    channel_->Send(client_, contact.address, std::move(request),
                   [this, &contact, now_ns](const Result<FenceMessage>& response) {
                     const std::scoped_lock lock(mutex_);
                     OnResponse(contact, now_ns, response);
                   });
  }
}

void FenceKeeper::OnResponse(Contact& contact, std::int64_t sent_ns,
                             const Result<FenceMessage>& response) {
  const bool is_foreign = !response && response.error().code() == StatusCode::kInvalidArgument;
  if (is_foreign && !std::exchange(contact.is_reported, true)) {
    LogWarning("fence", "{}: {}", contact.address, response.error().message());
  }
  contact.asked_ns = std::max(contact.asked_ns, sent_ns);
  contact.responds = response.has_value() || is_foreign;
  if (response) {
    contact.is_fenced = response->fence.has_value();
    contact.has_predecessor = contact.has_predecessor || response->predecessor.has_value();
    Learn(*response);
    if (response->lease_seconds != 0) {
      // Counted from the request, so the lease ends here before it ends for the standby.
      lease_until_ns_ = std::max(lease_until_ns_, sent_ns + response->lease_seconds * kNsPerSecond);
      SetWaived(false);
    }
  }
  UpdateGate();
  if (contact.kind == Kind::kStandby) {
    gate_.OnStandbyAsked(sent_ns, response.has_value());
  }
}

// ---- responding ----

void FenceKeeper::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  const auto message = channel_ ? channel_->UnsealRequest(request.body()) : std::nullopt;
  if (!message) {
    return responder->Send(
        {.status = 401,
         .body = R"({"code":-1002,"msg":"The body is not sealed with the members' secret."})"});
  }
  std::unique_lock lock(mutex_);
  const FenceMessage response = Respond(*message);
  lock.unlock();
  responder->Send({.body = channel_->SealResponse(response), .content_type = "text/plain"});
}

FenceMessage FenceKeeper::Respond(const FenceMessage& request) {
  if (config_.is_standby) {
    const CopyEnd end = copy_end_(request.wanted_position);
    return {.nonce = request.nonce,
            .lease_seconds = GrantLease(request),
            .synced_position = end.position,
            .synced_time_ns = end.time_ns,
            .store = config_.offsite_store};
  }
  Learn(request);
  // The members of a promoted cluster share the duty of delivering its fence.
  if (request.predecessor && !predecessor_ && request.log_base == log_base_ &&
      request.predecessor->position <= log_base_ &&
      Check(ReplaceTextFile(data_part::kPredecessorFence.In(config_.data_directory),
                            ToJson(*request.predecessor)))) {
    Deliver(*request.predecessor);
  }
  if (request.waiver_token == waiver_token_) {
    waiver_token_ = NewFenceNonce();  // so that a recorded request cannot be used again
    SetWaived(true);
    UpdateGate();
  }
  FenceMessage response{.nonce = request.nonce,
                        .fence = is_fence_stored_ ? fence_ : std::nullopt,
                        .predecessor = predecessor_,
                        .log_base = log_base_,
                        .waiver_token = NeedsLease() ? waiver_token_ : "",
                        .is_waived = is_waived_};
  if (const auto last = gate_.last_batch(); last && driver_.own_batch_applied() >= last->sequence) {
    response.final_term = last->term;
    response.final_position = driver_.applied_position();
  }
  return response;
}

// The members choose the length. It is durable before the grant, for `promote` to wait it out.
std::int64_t FenceKeeper::GrantLease(const FenceMessage& request) {
  if (request.standby != config_.standby->rest) {
    return 0;
  }
  if (request.lease_seconds > granted_seconds_ &&
      Check(WriteGrantedLease(config_.data_directory, request.lease_seconds))) {
    granted_seconds_ = request.lease_seconds;
  }
  return std::min(request.lease_seconds, granted_seconds_);
}

// ---- fences ----

void FenceKeeper::Learn(const FenceMessage& message) {
  for (const auto& fence : {message.fence, message.predecessor}) {
    if (fence && !fence_ &&
        IsMeant(*fence, config_.standby && config_.standby->rest == fence->standby)) {
      Obey(*fence);
    }
  }
  if (fence_ && !is_fence_stored_) {
    is_fence_stored_ =
        Check(ReplaceTextFile(data_part::kFence.In(config_.data_directory), ToJson(*fence_)));
  }
}

// The id alone is not enough, because a restore or a recovery gives the old cluster a new one.
bool FenceKeeper::IsMeant(const Fence& fence, bool is_own_standby) const {
  return (is_own_standby && log_base_ < fence.position) ||
         ClusterIdentity(config_.data_directory).id() == fence.cluster_id;
}

void FenceKeeper::Obey(const Fence& fence) {
  gate_.Fence();
  fence_ = fence;
  LogError("fence", "ALARM: {}", DescribeFence(fence));
  StartSending();
}

void FenceKeeper::Deliver(const Fence& fence) {
  predecessor_ = fence;
  for (const std::string& address : fence.members) {
    contacts_.push_back({.kind = Kind::kOldMember, .address = address});
  }
  StartSending();
}

// ---- the lease ----

void FenceKeeper::SetWaived(bool is_waived) {
  if (is_waived == is_waived_) {
    return;
  }
  const std::string path = data_part::kLeaseWaived.In(config_.data_directory);
  if (is_waived) {
    is_waived_ = Check(ReplaceTextFile(path, "until the standby grants a lease\n"));
  } else {
    is_waived_ = false;
    Check(RemoveFile(path));
    Check(SyncDirectory(config_.data_directory));
  }
  LogInfo("fence", "the standby's lease is {}", is_waived_ ? "waived" : "required");
}

bool FenceKeeper::NeedsLease() const {
  return !config_.is_standby && config_.standby_lease_seconds != 0 && !is_waived_;
}

bool FenceKeeper::LacksLease() const {
  return !fence_ && NeedsLease() && IngressGate::NowNs() >= lease_until_ns_;
}

// Without a lease, a failed attempt extends the deadline too. So the gate is closed only after a
// start or a pause, until the node has tried everybody who may have a fence.
void FenceKeeper::UpdateGate() {
  if (!config_.standby) {
    return;
  }
  std::int64_t asked_ns = INT64_MAX;
  for (const Contact& contact : contacts_) {
    if (contact.kind == Kind::kStandby ||
        (contact.kind == Kind::kMember && contact.asked_ns == 0)) {
      asked_ns = std::min(asked_ns, contact.asked_ns);
    }
  }
  const std::int64_t checked_until_ns = asked_ns == 0 ? 0 : asked_ns + kFenceCheckValidNs;
  gate_.SetDeadline(NeedsLease() ? lease_until_ns_ : checked_until_ns);
}

// ---- reports ----

bool FenceKeeper::Check(const Status& status) {
  if (!status.ok() && std::exchange(last_error_, status.message()) != status.message()) {
    LogWarning("fence", "{}", status.message());
  }
  return status.ok();
}

std::optional<std::string> FenceKeeper::Trouble() const {
  const std::scoped_lock lock(mutex_);
  if (LacksLease()) {
    return "no lease from the standby at " + config_.standby->rest;
  }
  return fence_ ? std::optional(DescribeFence(*fence_)) : std::nullopt;
}

void FenceKeeper::AddMetrics(Metrics& metrics) const {
  const auto add = [&](const char* name, const char* help, auto read) {
    metrics.AddGauge(name, help, {}, [this, read] {
      const std::scoped_lock lock(mutex_);
      return static_cast<double>(read());
    });
  };
  add("lockstep_cluster_fenced", "1: a promoted standby has replaced this node's cluster",
      [this] { return fence_.has_value(); });
  add("lockstep_standby_lease_missing", "1: this node needs the standby's lease and has none",
      [this] { return LacksLease(); });
  add("lockstep_standby_lease_waived", "1: an operator has waived the standby's lease",
      [this] { return is_waived_; });
  add("lockstep_cluster_unfenced_members",
      "Members of the replaced cluster that have not confirmed the fence to this process", [this] {
        return std::ranges::count_if(contacts_, [](const Contact& contact) {
          return contact.kind == Kind::kOldMember && !contact.is_fenced;
        });
      });
}

}  // namespace lockstep
