#include "testing/faults/fault_fixture.h"

#include <fmt/format.h>
#include <signal.h>

#include <filesystem>
#include <map>
#include <thread>
#include <utility>
#include <vector>

#include "base/digest_trail.h"
#include "base/exit_codes.h"
#include "testing/support/public_trades.h"

namespace lockstep::testing_system {

void FaultTest::MakeHosts(LocalClusterOptions options, FaultSetup setup) {
  calls_ = std::make_unique<FailingCalls>(directory());
  auto network = PrivateNetwork::Make(options.members + (setup.standby ? 1 : 0));
  if (!network) {
    GTEST_SKIP() << "cannot create hosts: " << network.error().message();
  }
  network_ = std::move(*network);
  auto links = SlowLinks::Make(*network_);
  if (!links) {
    GTEST_SKIP() << "cannot create slow links: " << links.error().message();
  }
  links_ = std::move(*links);
  std::vector<std::string> paths;
  paths.reserve(static_cast<std::size_t>(options.members));
  for (int member = 0; member < options.members; ++member) {
    paths.push_back(fmt::format("{}/node{}", directory(), member));
  }
  options.hosts = network_->members();
  if (setup.standby) {
    standby_ = std::make_unique<FaultStandby>(options.hosts.back(), directory());
    options.hosts.pop_back();
    options.more_settings += standby_->Section();
    paths.push_back(standby_->data_directory());
  }
  auto disks = PowerDisks::Make(paths);
  if (!disks) {
    GTEST_SKIP() << "disks that lose power need loop devices and mke2fs";
  }
  disks_ = std::move(*disks);
  ASSERT_NO_FATAL_FAILURE(MakeCluster(std::move(options)));
  if (setup.wireguard) {
    UseWireGuard();
  }
}

void FaultTest::UseWireGuard() {
  auto mesh = WireGuardMesh::Make(*network_);
  if (!mesh && mesh.error().code() == StatusCode::kNotFound) {
    GTEST_SKIP() << mesh.error().message();
  }
  ASSERT_TRUE(mesh) << mesh.error().message();
  mesh_ = std::move(*mesh);
  for (int member = 0; member < cluster().size(); ++member) {
    ASSERT_TRUE(WireGuardMesh::UseIn(cluster().settings_path(member)).ok());
  }
}

std::string FaultTest::MemberHost(int member) const {
  return fmt::format("10.0.{}.{}", mesh_ == nullptr ? 0 : 1, member + 1);
}

void FaultTest::StartHosts(LocalClusterOptions options, FaultSetup setup) {
  MakeHosts(std::move(options), setup);
  if (IsSkipped() || HasFatalFailure()) {
    return;
  }
  StartCluster();
  AwaitCompleteLogs();
  if (standby_ != nullptr) {
    ASSERT_TRUE(standby_->WriteSettings(cluster().settings_path(0)).ok());
    ASSERT_TRUE(standby_->Start().ok());
  }
}

void FaultTest::TearDown() {
  if (disks_ == nullptr) {
    return;
  }
  AbandonTraders();
  if (HasFailure()) {
    fmt::print("{}{}", cluster().Tail(2'000), standby_ == nullptr ? "" : standby_->Output());
  }
  for (int member = 0; member < cluster().size(); ++member) {
    cluster().Kill(member);
  }
}

void FaultTest::Start(int member) {
  const Status started = cluster().Start(member);
  ASSERT_TRUE(started.ok()) << started.message();
}

void FaultTest::LosePower(int member) {
  const Status cut = disks_->CutPower(member);
  ASSERT_TRUE(cut.ok()) << cut.message();
  cluster().Kill(member);
  const Status restored = disks_->RestorePower(member);
  ASSERT_TRUE(restored.ok()) << restored.message();
}

void FaultTest::LosePowerEverywhere() {
  // Pause all nodes first; otherwise the last nodes would briefly continue without the first.
  for (int member = 0; member < cluster().size(); ++member) {
    if (cluster().IsRunning(member)) {
      cluster().Pause(member);
    }
  }
  for (int member = 0; member < cluster().size(); ++member) {
    LosePower(member);
  }
}

void FaultTest::LoseDisk(int member) {
  cluster().Kill(member);
  for (const auto& entry : std::filesystem::directory_iterator(cluster().data_directory(member))) {
    std::filesystem::remove_all(entry.path());
  }
}

void FaultTest::Starve(int member, std::chrono::milliseconds time) {
  const auto end = std::chrono::steady_clock::now() + time;
  while (std::chrono::steady_clock::now() < end && cluster().IsRunning(member)) {
    kill(cluster().pid(member), SIGSTOP);
    std::this_thread::sleep_for(std::chrono::milliseconds(190));
    kill(cluster().pid(member), SIGCONT);
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

bool FaultTest::FailDisk(int host, const std::string& fault, const std::string& files,
                         std::chrono::milliseconds time) {
  const std::string data =
      host < cluster().size() ? cluster().data_directory(host) : standby_->data_directory();
  const auto errors = [&] { return disks_->FailedWrites(host) + calls_->failures(); };
  const int before = errors();
  const auto began = std::chrono::steady_clock::now();
  EXPECT_TRUE(fault == kDevice ? disks_->FailWrites(host).ok()
                               : calls_->Begin(fault, data + "/" + files).ok());
  // A node may have nothing to write to these files.
  while (std::chrono::steady_clock::now() - began <
         (errors() == before ? std::chrono::seconds(3) : time)) {
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
    if (fault == kDevice) {
      disks_->WriteBack(host);
    }
    SuperviseHost(host);
  }
  calls_->End();
  EXPECT_TRUE(disks_->AcceptWrites(host).ok());
  return errors() != before;
}

void FaultTest::ExpectNoFalseAlarm() {
  for (const NodeLine& line : cluster().Lines()) {
    EXPECT_FALSE(line.text.contains("which was set") || line.text.contains("history differs"))
        << "node " << line.member << ": " << line.text;
  }
}

void FaultTest::AwaitCompleteLogs() {
  for (int member = 0; member < cluster().size(); ++member) {
    ASSERT_TRUE(Await([&] {
      Supervise();
      const auto status = StatusOf(member);
      return status && status->leader >= 0 &&
             (!status->knows_recovery ||
              (status->log && status->log_doubt.empty() && !status->cluster_id.empty() &&
               status->history_fault.empty()));
    })) << "node "
        << member;
    const Status ready = cluster().AwaitReady(member);
    ASSERT_TRUE(ready.ok()) << ready.message();
  }
}

std::string FaultTest::AwaitHeld(int member, const std::string& reason) {
  std::string waits_for_text;
  EXPECT_TRUE(Await([&] {
    waits_for_text = StatusOf(member).value_or(NodeStatus()).waits_for;
    return waits_for_text.contains(reason);
  })) << waits_for_text;
  return waits_for_text;
}

void FaultTest::Supervise() {
  for (int host = 0; host < cluster().size() + (standby_ == nullptr ? 0 : 1); ++host) {
    SuperviseHost(host);
  }
}

void FaultTest::SuperviseHost(int host) {
  const bool is_member = host < cluster().size();
  if (is_member ? !cluster().HasExited(host) : !standby_->HasExited()) {
    return;
  }
  const int code = (is_member ? cluster().AwaitExit(host) : standby_->AwaitExit()).value_or(0);
  fmt::print("node {} has exited with code {}; restarting it\n", host, code);
  EXPECT_TRUE(code != 0 && code != kExitBadInput && code != kExitDiverged &&
              code != kExitNeedsReseed)
      << "systemd would not restart node " << host << " after exit code " << code;
  const Status started = is_member ? cluster().Start(host) : standby_->Start();
  EXPECT_TRUE(started.ok()) << started.message();
}

std::chrono::milliseconds FaultTest::AwaitTrading(std::uint64_t commands) {
  const auto began = std::chrono::steady_clock::now();
  const std::uint64_t wanted = Acknowledged() + commands;
  EXPECT_TRUE(Await([&] {
    Supervise();
    return Acknowledged() >= wanted;
  })) << "trading has not resumed";
  return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() -
                                                               began);
}

void FaultTest::CompareStandby() {
  const auto end = StateOf(AwaitLeader());
  ASSERT_TRUE(end);
  std::map<std::int64_t, std::uint64_t> digests;
  DigestAt own;
  // Ticks keep the log growing, so both trails soon have a position after the last order.
  ASSERT_TRUE(Await([&] {
    for (const NodeStatus status = StatusOf(0).value_or(NodeStatus());
         const DigestAt& at : status.digests) {
      digests[at.position] = at.digest;
    }
    for (const NodeStatus status = standby_->FetchStatus().value_or(NodeStatus());
         const DigestAt& at : status.digests) {
      if (at.position >= end->position && digests.contains(at.position)) {
        own = at;
        return true;
      }
    }
    Supervise();
    return HasFailure();
  })) << "the standby has not reached position "
      << end->position;
  ASSERT_FALSE(HasFailure());
  EXPECT_EQ(own.digest, digests[own.position]) << "at position " << own.position;

  const auto expected = LedgerTrades();
  std::map<std::uint64_t, std::int64_t> found;
  Await([&] {
    const std::uint64_t next = found.empty() ? 1 : found.rbegin()->first + 1;
    if (const auto page = TradesFrom(standby_->http_address(), next)) {
      for (const PublicTrade& trade : *page) {
        found[trade.id] += trade.quantity_lots;
      }
    }
    return found.size() >= expected.size();
  });
  EXPECT_TRUE(found == expected) << "the standby has " << found.size() << " trades, the ledgers "
                                 << expected.size();
  fmt::print("the standby has digest {:016x} at position {}, and {} trades\n", own.digest,
             own.position, found.size());
}

}  // namespace lockstep::testing_system
