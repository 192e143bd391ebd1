#include "testing/faults/fault_fixture.h"

#include <fmt/format.h>

#include <csignal>
#include <filesystem>
#include <thread>
#include <utility>
#include <vector>

namespace lockstep::testing_system {

void FaultTest::MakeHosts(LocalClusterOptions options) {
  auto network = PrivateNetwork::Make(options.members);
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
  auto disks = PowerDisks::Make(paths);
  if (!disks) {
    GTEST_SKIP() << "cannot create disks that lose power";
  }
  disks_ = std::move(*disks);
  options.hosts = network_->members();
  MakeCluster(std::move(options));
}

void FaultTest::StartHosts(LocalClusterOptions options) {
  MakeHosts(std::move(options));
  if (!IsSkipped() && !HasFatalFailure()) {
    StartCluster();
    AwaitCompleteLogs();
  }
}

void FaultTest::TearDown() {
  if (disks_ == nullptr) {
    return;
  }
  AbandonTraders();
  if (HasFailure()) {
    fmt::print("{}", cluster().Tail(2'000));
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
  for (int member = 0; member < cluster().size(); ++member) {
    if (cluster().HasExited(member)) {
      fmt::print("node {} has exited; restarting it\n", member);
      Start(member);
    }
  }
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

}  // namespace lockstep::testing_system
