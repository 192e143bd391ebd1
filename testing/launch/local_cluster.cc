#include "testing/launch/local_cluster.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <fstream>
#include <ios>
#include <memory>
#include <mutex>
#include <optional>
#include <ostream>
#include <random>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "testing/launch/local_node.h"
#include "testing/launch/local_port.h"

namespace lockstep {
namespace {

constexpr int kMemberPorts = 6;  // UDP ports for the traffic between members
constexpr int kPortsPerMember = 10;
constexpr std::uint16_t kHttpOffset = 6;
constexpr std::uint16_t kSbeOffset = 7;
// The first port of each node that has its own host, as in deploy/node.toml.
constexpr int kHostBasePort = 9'100;

bool AreFree(int first) {
  for (int offset = 0; offset < kMemberPorts; ++offset) {
    if (!IsFreeLocalPort(first + offset, SOCK_DGRAM)) {
      return false;
    }
  }
  return IsFreeLocalPort(first + kHttpOffset, SOCK_STREAM) &&
         IsFreeLocalPort(first + kSbeOffset, SOCK_STREAM);
}

// The number after `word` in a line.
std::int64_t NumberAfter(std::string_view line, std::string_view word, std::int64_t fallback) {
  const std::size_t at = line.rfind(word);
  if (at == std::string_view::npos) {
    return fallback;
  }
  std::int64_t value = fallback;
  std::from_chars(line.data() + at + word.size(), line.data() + line.size(), value);
  return value;
}

std::string FormatLine(const NodeLine& line) {
  return std::to_string(line.arrived_ns / 1'000'000) + " ms, node " + std::to_string(line.member) +
         ": " + line.text + "\n";
}

}  // namespace

Result<std::unique_ptr<LocalCluster>> LocalCluster::Make(LocalClusterOptions options) {
  std::unique_ptr<LocalCluster> cluster(new LocalCluster(std::move(options)));
  Status status = MakeDirectories(cluster->options_.directory);
  if (!cluster->options_.hosts.empty()) {
    cluster->AssignHosts();
  } else if (status.ok()) {
    status = cluster->ChoosePorts();
  }
  cluster->output_.open(cluster->options_.directory + "/output.log", std::ios::app);
  for (int member = 0; status.ok() && member < cluster->size(); ++member) {
    status = cluster->WriteSettings(member);
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return cluster;
}

LocalCluster::~LocalCluster() {
  for (Member& member : members_) {
    member.node.reset();
    std::error_code ignored;
    std::filesystem::remove_all(member.driver_directory, ignored);
  }
}

void LocalCluster::SetAddresses(Member& member, const LocalHost& host, int first_port) const {
  member.base_port = static_cast<std::uint16_t>(first_port);
  member.host = host.address;
  member.network = host.network;
  member.http = host.address + ":" + std::to_string(first_port + kHttpOffset);
  member.sbe = host.address + ":" + std::to_string(first_port + kSbeOffset);
  member.driver_directory = "/dev/shm/lockstep-local-" + std::to_string(getpid()) + "-" +
                            std::to_string(&member - members_.data()) + "-" +
                            std::to_string(first_port);
}

void LocalCluster::AssignHosts() {
  members_.resize(options_.hosts.size());
  for (std::size_t i = 0; i < members_.size(); ++i) {
    SetAddresses(members_[i], options_.hosts[i], kHostBasePort);
  }
}

std::optional<int> LocalCluster::FindPorts() const {
  constexpr int kTries = 1'000;
  std::mt19937 random(std::random_device{}());
  std::uniform_int_distribution<int> any(kFirstLocalPort / kPortsPerMember,
                                         kLastLocalPort / kPortsPerMember);
  for (int tries = 0; tries < kTries; ++tries) {
    const int first = any(random) * kPortsPerMember;
    if (std::ranges::find(members_, first, &Member::base_port) == members_.end() &&
        ReserveLocalPort(first) && AreFree(first)) {
      return first;
    }
  }
  return std::nullopt;
}

Status LocalCluster::ChoosePorts() {
  members_.resize(static_cast<std::size_t>(options_.members));
  for (Member& member : members_) {
    const auto first = FindPorts();
    if (!first) {
      return {StatusCode::kUnavailable, "there are no free ports on 127.0.0.1"};
    }
    SetAddresses(member, {.address = options_.loopback}, *first);
  }
  return Status::Ok();
}

Status LocalCluster::Move(int member) {
  const auto first = FindPorts();
  if (!first) {
    return {StatusCode::kUnavailable, "there are no free ports on 127.0.0.1"};
  }
  std::error_code ignored;
  std::filesystem::remove_all(At(member).driver_directory, ignored);
  SetAddresses(At(member), {.address = At(member).host, .network = At(member).network}, *first);
  Status status = Status::Ok();
  for (int one = 0; status.ok() && one < size(); ++one) {
    status = WriteSettings(one);
  }
  return status;
}

std::string LocalCluster::settings_path(int member) const {
  return options_.directory + "/node" + std::to_string(member) + ".toml";
}

std::string LocalCluster::data_directory(int member) const {
  return options_.directory + "/node" + std::to_string(member);
}

Status LocalCluster::WriteSettings(int member) const {
  const Member& own = At(member);
  std::ofstream file(settings_path(member));
  file << "[exchange]\nlisten = \"" << own.http << "\"\nsbe = \"" << own.sbe << "\"\ndata = \""
       << data_directory(member) << "\"\nkeys = \"" << options_.directory << "/keys\"\n\n"
       << "[cluster]\nmember = " << member << "\ndriver_directory = \"" << own.driver_directory
       << "\"\n"
       << options_.cluster_settings << "\n";
  for (int id = 0; id < size(); ++id) {
    const Member& one = At(id);
    file << "\n[[cluster.members]]\nid = " << id << "\nhost = \"" << one.host
         << "\"\nport = " << one.base_port << "\nrest = \"" << one.http << "\"\nsbe = \"" << one.sbe
         << "\"\n";
  }
  file << "\n" << options_.more_settings;
  file.flush();
  return file.good() ? Status::Ok()
                     : Status(StatusCode::kIoError, settings_path(member) + ": not written");
}

// ---- processes ----

void LocalCluster::SetExecutable(int member, std::string executable) {
  At(member).executable = std::move(executable);
}

Status LocalCluster::Start(int member) {
  ResetMember(member);
  const std::string& own = At(member).executable;
  std::vector<std::string> arguments = options_.command;
  arguments.insert(arguments.end(), {"--config", settings_path(member)});
  auto node = LocalNode::Start(
      own.empty() ? options_.executable : own, std::move(arguments),
      [this, member](std::int64_t arrived_ns, std::string_view line) {
        HandleLine(member, arrived_ns, line);
      },
      At(member).network);
  if (!node) {
    return node.error();
  }
  const std::scoped_lock lock(mutex_);
  At(member).node = std::move(*node);
  return Status::Ok();
}

Status LocalCluster::AwaitReady(int member, std::int64_t timeout_ms) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  std::unique_lock lock(mutex_);
  while (!At(member).is_ready) {
    // Nothing signals that the process has exited, so poll.
    changed_.wait_for(lock, std::chrono::milliseconds(20));
    const bool ended = At(member).node == nullptr || !At(member).node->is_running();
    if (At(member).is_ready) {
      break;
    }
    if (ended || std::chrono::steady_clock::now() > deadline) {
      lock.unlock();
      return {ended ? StatusCode::kIoError : StatusCode::kUnavailable,
              "node " + std::to_string(member) +
                  (ended ? " exited before it was ready\n" : " was not ready in time\n") + Tail()};
    }
  }
  return Status::Ok();
}

Status LocalCluster::StartAll(std::int64_t timeout_ms) {
  for (int member = 0; member < size(); ++member) {
    if (!IsRunning(member)) {
      if (Status status = Start(member); !status.ok()) {
        return status;
      }
    }
  }
  for (int member = 0; member < size(); ++member) {
    if (Status status = AwaitReady(member, timeout_ms); !status.ok()) {
      return status;
    }
  }
  return AwaitAgreement(timeout_ms);
}

Status LocalCluster::AwaitAgreement(std::int64_t timeout_ms) const {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  std::unique_lock lock(mutex_);
  const auto agreed = [this] {
    const auto leader = LeaderLocked();
    return leader && std::ranges::all_of(members_, [&](const Member& member) {
             return member.node == nullptr || !member.node->is_running() || member.is_paused ||
                    (member.follows == *leader && member.term == At(*leader).term);
           });
  };
  if (changed_.wait_until(lock, deadline, agreed)) {
    return Status::Ok();
  }
  lock.unlock();
  return {StatusCode::kUnavailable, "the nodes do not agree on a leader\n" + Tail()};
}

void LocalCluster::Kill(int member) {
  if (At(member).node != nullptr) {
    At(member).node->Kill();
  }
  ResetMember(member);
}

// Resets a member's state, but only after the old process's last output line has arrived.
void LocalCluster::ResetMember(int member) {
  std::unique_ptr<LocalNode> ended;
  {
    const std::scoped_lock lock(mutex_);
    ended = std::move(At(member).node);
  }
  ended.reset();
  const std::scoped_lock lock(mutex_);
  Member& one = At(member);
  one.is_ready = false;
  one.takes_commands = false;
  one.is_paused = false;
  one.term = -1;
  one.follows = -1;
}

void LocalCluster::Pause(int member) {
  At(member).node->Pause();
  const std::scoped_lock lock(mutex_);
  At(member).is_paused = true;
}

void LocalCluster::Resume(int member) {
  {
    // The node will report again whether it is the leader.
    const std::scoped_lock lock(mutex_);
    At(member).is_paused = false;
  }
  At(member).node->Resume();
}

void LocalCluster::RequestStop(int member) const { At(member).node->RequestStop(); }

Result<int> LocalCluster::Terminate(int member, std::int64_t timeout_ms) {
  RequestStop(member);
  return AwaitExit(member, timeout_ms);
}

Result<int> LocalCluster::AwaitExit(int member, std::int64_t timeout_ms) {
  auto code = At(member).node->AwaitExit(timeout_ms);
  if (code) {
    ResetMember(member);
  }
  return code;
}

bool LocalCluster::IsRunning(int member) const {
  const auto& node = At(member).node;
  return node != nullptr && node->pid() > 0 && node->is_running();
}

// ---- node output ----

void LocalCluster::HandleLine(int member, std::int64_t arrived_ns, std::string_view line) {
  {
    const std::scoped_lock lock(mutex_);
    lines_.push_back({.arrived_ns = arrived_ns, .member = member, .text = std::string(line)});
    output_ << FormatLine(lines_.back()) << std::flush;
    Member& one = At(member);
    if (line.starts_with("ready ")) {
      one.is_ready = true;
    } else if (line.contains(" takes commands")) {
      one.takes_commands = true;
    } else if (line.contains(" leads at position ") || line.contains(": no leader is known")) {
      one.takes_commands = false;
      one.follows = line.contains(" leads at position ")
                        ? static_cast<int>(NumberAfter(line, ": member ", -1))
                        : -1;
      one.term = NumberAfter(line, ", term ", one.term);
    }
  }
  changed_.notify_all();
}

std::optional<int> LocalCluster::LeaderLocked() const {
  std::optional<int> leader;
  for (int member = 0; member < size(); ++member) {
    const Member& one = At(member);
    const bool is_alive = one.node != nullptr && one.node->is_running() && !one.is_paused;
    if (one.takes_commands && is_alive && (!leader || one.term > At(*leader).term)) {
      leader = member;
    }
  }
  return leader;
}

std::optional<int> LocalCluster::Leader() const {
  const std::scoped_lock lock(mutex_);
  return LeaderLocked();
}

Result<int> LocalCluster::AwaitLeader(std::int64_t timeout_ms, int excluded) const {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  std::unique_lock lock(mutex_);
  const auto has_leader = [&] {
    const auto leader = LeaderLocked();
    return leader && *leader != excluded;
  };
  if (changed_.wait_until(lock, deadline, has_leader)) {
    return *LeaderLocked();
  }
  lock.unlock();
  return Error(StatusCode::kUnavailable, "no node accepts commands\n" + Tail());
}

Result<std::string> LocalCluster::AwaitLine(std::string_view prefix,
                                            std::int64_t timeout_ms) const {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  std::unique_lock lock(mutex_);
  for (;;) {
    const auto has_exited = [](const Member& member) {
      return member.node != nullptr && !member.node->is_running();
    };
    const bool ended = std::ranges::any_of(members_, has_exited);
    for (const NodeLine& line : lines_) {
      if (line.text.starts_with(prefix)) {
        return line.text;
      }
    }
    if (ended || std::chrono::steady_clock::now() > deadline) {
      lock.unlock();
      return Error(
          ended ? StatusCode::kIoError : StatusCode::kUnavailable,
          std::string(ended ? "a node has exited\n" : "the nodes took too long\n") + Tail());
    }
    changed_.wait_for(lock, std::chrono::milliseconds(100));
  }
}

std::vector<NodeLine> LocalCluster::Lines(std::size_t from) const {
  const std::scoped_lock lock(mutex_);
  from = std::min(from, lines_.size());
  return {lines_.begin() + static_cast<std::ptrdiff_t>(from), lines_.end()};
}

std::size_t LocalCluster::LineCount() const {
  const std::scoped_lock lock(mutex_);
  return lines_.size();
}

std::string LocalCluster::Tail(std::size_t lines) const {
  const std::size_t count = LineCount();
  std::string text;
  for (const NodeLine& line : Lines(count - std::min(count, lines))) {
    text += FormatLine(line);
  }
  return text;
}

const std::string& LocalCluster::sbe_address(int member) const { return At(member).sbe; }

const std::string& LocalCluster::http_address(int member) const { return At(member).http; }

std::vector<std::string> LocalCluster::sbe_addresses() const {
  std::vector<std::string> addresses;
  addresses.reserve(members_.size());
  for (const Member& member : members_) {
    addresses.push_back(member.sbe);
  }
  return addresses;
}

}  // namespace lockstep
