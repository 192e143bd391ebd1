// Checks deploy/*.service: rules that hold for all units, and systemd's own verification.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "testing/support/directories.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

std::vector<std::filesystem::path> Units() {
  std::vector<std::filesystem::path> units;
  const std::string directory = testing_support::SourceDirectory() + "/deploy";
  for (const auto& entry : std::filesystem::directory_iterator(directory)) {
    if (entry.path().extension() == ".service") {
      units.push_back(entry.path());
    }
  }
  return units;
}

std::string TextOf(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

TEST(Units, RestartAfterAnyNumberOfExits) {
  const auto units = Units();
  ASSERT_GE(units.size(), 5U);
  for (const auto& unit : units) {
    const std::string text = TextOf(unit);
    for (const char* line : {"\nStartLimitIntervalSec=0\n", "\nRestart=always\n",
                             // Wait for clock sync, if the machine reports it.
                             "\nAfter=network-online.target time-sync.target\n"}) {
      EXPECT_TRUE(text.contains(line)) << unit << " lacks" << line;
    }
  }
}

TEST(Units, PassSystemdVerification) {
  if (std::system("systemd-analyze --version >/dev/null 2>&1") != 0) {
    GTEST_SKIP() << "systemd is not installed here";
  }
  const TemporaryDirectory directory;
  for (const auto& unit : Units()) {
    std::string text = TextOf(unit);
    // The program is not installed on the test machine.
    const std::string program = "/usr/bin/lockstep";
    const std::size_t at = text.find(program);
    ASSERT_NE(at, std::string::npos) << unit;
    text.replace(at, program.size(), "/bin/true");
    std::ofstream(directory.Path(unit.filename().string())) << text;
  }
  std::FILE* output = popen(
      fmt::format("systemd-analyze verify --man=no {}/*.service 2>&1", directory.path()).c_str(),
      "re");
  ASSERT_NE(output, nullptr);
  std::string report;
  std::array<char, 4'096> buffer{};
  while (std::fgets(buffer.data(), static_cast<int>(buffer.size()), output) != nullptr) {
    report += buffer.data();
  }
  EXPECT_EQ(pclose(output), 0);
  EXPECT_EQ(report, "") << "systemd only warns about unknown keys, so there must be no output";
}

}  // namespace
}  // namespace lockstep
