#include "node/doctor/machine_checks.h"

#include <fmt/format.h>
#include <netdb.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/timex.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <filesystem>
#include <memory>
#include <set>
#include <system_error>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/os/descriptor_limit.h"
#include "base/os/machine_memory.h"
#include "base/os/posix_file.h"
#include "base/os/shell_command.h"
#include "base/os/sync_probe.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "net/tls/server_certificate.h"
#include "net/web/web_limits.h"
#include "node/config/host_port.h"
#include "node/config/member_addresses.h"
#include "node/config/network_path.h"
#include "node/services/exchange_pools.h"
#include "protocol/rules.h"
#include "sequencer/aeron/jvm/class_archive.h"
#include "sequencer/aeron/jvm/driver_space.h"
#include "sequencer/aeron/jvm/java_home.h"
#include "sequencer/aeron/jvm/socket_buffers.h"
#include "sequencer/aeron/recording/aeron_files.h"
#include "sequencer/members/clock_rule.h"
#include "sequencer/members/divergence.h"
#include "sequencer/members/spare_rule.h"

namespace lockstep {
namespace {

constexpr int kSyncs = 200;
// Matches the alert LockstepDiskSlow.
constexpr std::int64_t kSlowSyncNs = 20 * kNsPerMs;
// These match the alerts LockstepCertificateEnds and LockstepClockOff.
constexpr std::int64_t kCertificateSeconds = std::int64_t{14} * 86'400;
constexpr std::int64_t kClockOffNs = 250 * kNsPerMs;

class Checks {
 public:
  void Add(CheckOutcome outcome, const char* subject, std::string text) {
    found_.push_back({.outcome = outcome, .subject = subject, .text = std::move(text)});
  }
  // Reports the text `good` if `status` is ok.
  void Add(const Status& status, CheckOutcome otherwise, const char* subject,
           const std::string& good) {
    Add(status.ok() ? CheckOutcome::kGood : otherwise, subject,
        status.ok() ? good : status.message());
  }
  std::vector<MachineCheck> Take() { return std::move(found_); }

 private:
  std::vector<MachineCheck> found_;
};

// The directory, or its nearest existing ancestor.
std::string ExistingDirectory(const std::string& directory) {
  std::error_code ignored;
  std::filesystem::path path = std::filesystem::absolute(directory, ignored);
  while (!std::filesystem::is_directory(path, ignored) && path.has_relative_path()) {
    path = path.parent_path();
  }
  return path.string();
}

void CheckDisk(const ExchangeConfig& config, Checks& checks) {
  const std::string directory = ExistingDirectory(config.data_directory);
  const std::size_t segment = config.members.empty()
                                  ? static_cast<std::size_t>(config.journal.segment_bytes)
                                  : config.aeron.segment_bytes;
  checks.Add(CheckSpace(directory, segment), CheckOutcome::kFault, "disk space",
             fmt::format("{} has space for the log", directory));
  Histogram sync_ns;
  if (const Status status = MeasureSyncs(directory, kSyncs, sync_ns); !status.ok()) {
    checks.Add(CheckOutcome::kFault, "disk",
               status.message() + ": run this as the user of the service");
    return;
  }
  const bool is_slow = sync_ns.Percentile(50) > kSlowSyncNs;
  checks.Add(is_slow ? CheckOutcome::kAdvice : CheckOutcome::kGood, "disk",
             fmt::format("a synced write takes {:.2f} ms, 99 % at most {:.2f} ms{}",
                         static_cast<double>(sync_ns.Percentile(50)) / kNsPerMs,
                         static_cast<double>(sync_ns.Percentile(99)) / kNsPerMs,
                         is_slow ? ": each order waits for it; use a faster disk" : ""));
}

void CheckMemory(const ExchangeConfig& config, Checks& checks) {
  std::string note;
  static_cast<void>(SizesThatFit(config.engine, UsableMemoryBytes(), note));
  const bool fits = note.empty();
  checks.Add(fits ? CheckOutcome::kGood : CheckOutcome::kAdvice, "memory",
             fits ? "the pools of [engine] fit in memory" : std::move(note));
}

void CheckFiles(Checks& checks) {
  const std::size_t files = RaiseDescriptorLimit();
  const std::size_t connections = WebLimits().max_connections;
  const bool enough = files > connections;
  checks.Add(enough ? CheckOutcome::kGood : CheckOutcome::kAdvice, "open files",
             enough ? fmt::format("{} are allowed", files)
                    : fmt::format("{} are allowed, for fewer than {} connections: raise `ulimit "
                                  "-Hn`, or LimitNOFILE in the unit",
                                  files, connections));
}

void CheckWallClock(Checks& checks) {
  timex state{};
  const bool is_kept = adjtimex(&state) != TIME_ERROR && (state.status & STA_UNSYNC) == 0;
  checks.Add(is_kept ? CheckOutcome::kGood : CheckOutcome::kAdvice, "clock",
             is_kept ? "synchronised by an NTP client"
                     : "not synchronised by an NTP client: install chrony");
}

void CheckCertificate(const ExchangeConfig& config, Checks& checks) {
  if (config.tls.empty()) {
    return;
  }
  const auto certificate = ServerCertificate::Load(config.tls);
  if (!certificate) {
    checks.Add(CheckOutcome::kFault, "certificate", certificate.error().message());
    return;
  }
  const std::int64_t left_s = (*certificate)->expires_s() - SystemClock().WallNs() / kNsPerSecond;
  if (left_s <= 0) {
    checks.Add(CheckOutcome::kFault, "certificate", "it has expired: replace it");
  } else {
    const bool is_near = left_s < kCertificateSeconds;
    checks.Add(is_near ? CheckOutcome::kAdvice : CheckOutcome::kGood, "certificate",
               fmt::format("it expires in {} days{}", left_s / 86'400,
                           is_near ? ": replace its files; no restart is needed" : ""));
  }
}

// Returns an empty string if a process could listen on the port.
std::string WhyNotFree(const std::string& host, std::uint16_t port, int kind) {
  addrinfo wanted{};
  wanted.ai_flags = AI_NUMERICHOST | AI_PASSIVE;
  wanted.ai_socktype = kind;
  addrinfo* found = nullptr;
  if (const int error = getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found);
      error != 0) {
    return gai_strerror(error);
  }
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner(found, &freeaddrinfo);
  const FileDescriptor socket(::socket(found->ai_family, kind | SOCK_CLOEXEC, 0));
  const int on = 1;
  if (kind == SOCK_STREAM) {  // as the server does, ignore recently closed connections
    setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
  }
  return bind(socket.get(), found->ai_addr, found->ai_addrlen) == 0 ? "" : std::strerror(errno);
}

void CheckPort(const std::string& address, int kind, int count, Checks& checks) {
  const auto place = ParseHostPort(address);
  if (!place) {
    checks.Add(CheckOutcome::kFault, "ports", place.error().message());
    return;
  }
  const char* const protocol = kind == SOCK_DGRAM ? "UDP" : "TCP";
  for (int i = 0; i < count; ++i) {
    const auto port = static_cast<std::uint16_t>(place->port + i);
    if (const std::string why = WhyNotFree(place->host, port, kind); !why.empty()) {
      checks.Add(CheckOutcome::kFault, "ports",
                 fmt::format("{} {}:{}: {}. Is the exchange already running? Otherwise stop the "
                             "other program, or change the setting",
                             protocol, place->host, port, why));
      return;
    }
  }
  checks.Add(CheckOutcome::kGood, "ports",
             count == 1 ? fmt::format("{} {} is free", protocol, address)
                        : fmt::format("{} {} and the {} ports after it are free", protocol, address,
                                      count - 1));
}

void CheckJava(const ExchangeConfig& config, const AeronOptions& options, Checks& checks) {
  const auto homes = JavaHomes(config.aeron.java.java_home);
  if (homes) {
    checks.Add(CheckJavaIsTested(homes->front()), CheckOutcome::kAdvice, "Java", homes->front());
  } else {
    checks.Add(CheckOutcome::kFault, "Java", homes.error().message());
  }
  for (const std::string& jar : options.java.jars) {
    if (std::error_code ignored; !std::filesystem::exists(jar, ignored)) {
      checks.Add(CheckOutcome::kFault, "Java",
                 jar + " is missing: install the whole package, not only the program");
    }
  }
  if (!HasCurrentClassArchive(options.java)) {
    checks.Add(
        CheckOutcome::kAdvice, "Java",
        fmt::format("nodes start faster after `{} cluster class-archive`", ProgramCommand()));
  }
}

void CheckPriority(Checks& checks) {
  bool is_urgent = false;
  std::thread([&is_urgent] {
    const int usual = getpriority(PRIO_PROCESS, 0);
    ConfigureThread("doctor", ThreadKind::kUrgent);
    is_urgent = getpriority(PRIO_PROCESS, 0) < usual;
  }).join();
  checks.Add(is_urgent ? CheckOutcome::kGood : CheckOutcome::kAdvice, "priorities",
             is_urgent ? "this user may raise them"
                       : "this user may not raise them: other work on the machine can then cause "
                         "elections. Give the service CAP_SYS_NICE, as the package's unit does");
}

void CheckNodeParts(const ExchangeConfig& config, Checks& checks) {
  const SystemClock clock;
  const AeronOptions options = AeronOptionsOf(config, clock);
  CheckJava(config, options, checks);
  checks.Add(CheckDriverSpace(options), CheckOutcome::kFault, "shared memory",
             fmt::format("{} has the {} MiB that a node needs", DriverDirectoryOf(options),
                         DriverBytesOf(options) >> 20U));
  checks.Add(CheckSocketBuffers(), CheckOutcome::kAdvice, "socket buffers",
             "the kernel grants the 2 MiB that a node requests");
  CheckPriority(checks);
  for (const ClusterMember& member : config.members) {
    if (member.id == config.member) {
      CheckPort(fmt::format("{}:{}", member.host, member.port), SOCK_DGRAM, kAeronPortsPerMember,
                checks);
      if (member.peer_port != 0) {
        CheckPort(PeerAddressOf(member), SOCK_STREAM, 1, checks);
      }
    }
  }
}

void CheckDatagrams(const ExchangeConfig& config, Checks& checks) {
  const std::size_t mtu = ChooseMtu(config);
  if (mtu <= MtuOfPaths(config)) {
    checks.Add(CheckOutcome::kGood, "datagrams",
               fmt::format("{} bytes, for the routes to the other members", mtu));
  } else {
    checks.Add(CheckOutcome::kAdvice, "datagrams",
               fmt::format("{} bytes need IP fragments, so no firewall between the members may "
                           "drop those. For a new cluster, remove `mtu` from the settings",
                           mtu));
  }
}

// The nodes measure the round trip and adapt their timeouts
// (sequencer/aeron/election/election_pacer.h).
void CheckRoundTrip(const std::vector<SurveyedNode>& nodes, Checks& checks) {
  constexpr std::int64_t kMaxForFailoverNs = 30 * kNsPerMs;
  std::int64_t longest_ns = 0;
  for (const SurveyedNode& seen : nodes) {
    longest_ns = std::max(longest_ns, seen.status ? seen.status->round_trip_ns : 0);
  }
  if (longest_ns == 0) {
    return;
  }
  const bool is_near = longest_ns <= kMaxForFailoverNs;
  checks.Add(
      is_near ? CheckOutcome::kGood : CheckOutcome::kAdvice, "round trip",
      fmt::format(
          "up to {:.1f} ms between the members{}", static_cast<double>(longest_ns) / kNsPerMs,
          is_near ? "" : ": a failover takes more than half a second. Place them closer together"));
}

void CheckOneNode(const SurveyedNode& seen, std::int64_t middle_offset_ns, Checks& checks) {
  const std::string name = fmt::format("member {}", seen.addresses.id);
  const std::int64_t offset_ns = seen.clock_offset_ns - middle_offset_ns;
  if (std::abs(offset_ns) > kClockOffNs) {
    checks.Add(MayLeadByClock(offset_ns) ? CheckOutcome::kAdvice : CheckOutcome::kFault, "clocks",
               fmt::format("the clock of {} is {:+.3f} s off the others': check its NTP client",
                           name, static_cast<double>(offset_ns) / kNsPerSecond));
  }
  if (seen.status->phase != NodePhase::kServing) {
    checks.Add(CheckOutcome::kAdvice, "members",
               fmt::format("{} is {}; its /healthz says what it waits for", name,
                           PhaseName(seen.status->phase)));
  }
}

void CheckSpareMembers(const std::vector<SurveyedNode>& nodes, Checks& checks) {
  std::vector<NodeStatus> responding;
  for (const SurveyedNode& seen : nodes) {
    if (seen.status && seen.status->members.empty()) {
      return;  // a standalone exchange
    }
    if (seen.status) {
      responding.push_back(*seen.status);
    }
  }
  const SpareMembers spare = CountSpareMembers(responding, nodes.size());
  const std::string unfit = spare.unfit.empty() ? "" : ": " + spare.unfit;
  if (spare.count > 0) {
    checks.Add(unfit.empty() ? CheckOutcome::kGood : CheckOutcome::kAdvice, "spare members",
               fmt::format("the cluster would survive the loss of {} more{}", spare.count, unfit));
  } else {
    checks.Add(nodes.size() < 3 ? CheckOutcome::kAdvice : CheckOutcome::kFault, "spare members",
               fmt::format("the cluster would not survive the loss of one more node, because {} of "
                           "its {} members can record{}",
                           spare.count + std::ssize(nodes) / 2 + 1, nodes.size(), unfit));
  }
}

void CheckOperators(const ExchangeConfig& config, Checks& checks) {
  const SecondOperatorRule& rule = config.second_operator;
  if (rule.separates_duties) {
    checks.Add(CheckOutcome::kGood, "operators",
               "what can move value needs two operators. Coordinators need a key with RELAY, and a "
               "separate Auth service --separate-duties");
  } else {
    checks.Add(CheckOutcome::kAdvice, "operators",
               fmt::format("one operator can {}create money with a transfer, take it with fees or "
                           "deposit addresses, and trade for a customer after a reset: set "
                           "[operators] separate_duties (docs/operate/admin.md#turn-it-on)",
                           rule.thresholds.empty() ? "credit any amount, " : ""));
  }
  if (config.binary_limits.trade_moves_funds) {
    checks.Add(CheckOutcome::kAdvice, "trading keys",
               "a key without TRANSFER can move and give away its account's funds on the binary "
               "port: set [customers] trade_moves_funds = false");
  }
}

}  // namespace

std::vector<MachineCheck> CheckMachine(const ExchangeConfig& config) {
  Checks checks;
  CheckDisk(config, checks);
  CheckMemory(config, checks);
  CheckFiles(checks);
  CheckWallClock(checks);
  CheckCertificate(config, checks);
  CheckOperators(config, checks);
  CheckPort(config.http_address, SOCK_STREAM, 1, checks);
  CheckPort(config.sbe_address, SOCK_STREAM, 1, checks);
  for (const std::string& address : {config.fix.order_address, config.fix.market_address}) {
    if (!address.empty()) {
      CheckPort(address, SOCK_STREAM, 1, checks);
    }
  }
  if (!config.members.empty()) {
    CheckNodeParts(config, checks);
    CheckDatagrams(config, checks);
  }
  return checks.Take();
}

std::vector<MachineCheck> CheckCluster(const std::vector<SurveyedNode>& nodes, bool runs) {
  Checks checks;
  std::vector<std::int64_t> offsets_ns;
  std::vector<std::vector<DigestAt>> digests;
  std::set<std::string> versions;
  std::string command;  // the start of a command that reaches this cluster
  for (const SurveyedNode& seen : nodes) {
    if (seen.status) {
      command = ProgramCommand() + " cluster --node " + ShellWord(seen.addresses.rest);
      offsets_ns.push_back(seen.clock_offset_ns);
      digests.push_back(seen.status->digests);
      versions.insert(seen.status->version.empty() ? "older" : seen.status->version);
    } else {
      checks.Add(
          runs ? CheckOutcome::kFault : CheckOutcome::kAdvice, "members",
          fmt::format("member {} at {}: {}{}", seen.addresses.id, seen.addresses.rest, seen.trouble,
                      runs ? ". Start it, or check the network between the members"
                           : ". Start it if it should already be running"));
    }
  }
  if (offsets_ns.empty()) {
    return checks.Take();
  }
  std::ranges::sort(offsets_ns);
  for (const SurveyedNode& seen : nodes) {
    if (seen.status) {
      CheckOneNode(seen, offsets_ns[offsets_ns.size() / 2], checks);
    }
  }
  if (runs) {
    CheckSpareMembers(nodes, checks);
  }
  CheckRoundTrip(nodes, checks);
  const SurveyedNode* const leader = LeaderOf(nodes);
  const CheckOutcome without_leader = runs ? CheckOutcome::kFault : CheckOutcome::kAdvice;
  checks.Add(leader != nullptr ? CheckOutcome::kGood : without_leader, "leader",
             leader != nullptr
                 ? fmt::format("member {} accepts orders", leader->addresses.id)
                 : "no member accepts orders: a majority must be running and connected");
  if (versions.size() > 1) {
    checks.Add(CheckOutcome::kAdvice, "versions",
               fmt::format("the members run different versions: `{} upgrade` shows the next step",
                           command));
  }
  if (leader != nullptr && leader->status->rules < kRulesOfSolvency) {
    checks.Add(
        CheckOutcome::kAdvice, "rules",
        fmt::format("the log follows rules {}, under which traders can take money from the "
                    "funds and the fee account: activate rules {} (docs/internals/solvency.md)",
                    leader->status->rules, kRulesOfSolvency));
  }
  const std::vector<DigestAt> own = digests.back();
  digests.pop_back();
  const bool agree = CompareDigests(own, digests, nodes.size()).verdict == Verdict::kAgrees;
  checks.Add(agree ? CheckOutcome::kGood : CheckOutcome::kFault, "digests",
             agree ? "all members that respond have the same state"
                   : fmt::format("members have different states: `{} verify` names them", command));
  return checks.Take();
}

}  // namespace lockstep
