// The example must compile against an installed package, outside the source tree, and trade.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <array>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>

#include "base/program_version.h"
#include "client/credentials.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/directories.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using testing_support::BuildDirectory;
using testing_support::SourceDirectory;

struct ShellResult {
  int exit_code = -1;
  std::string output;
};

ShellResult RunShell(const std::string& command) {
  ShellResult result;
  FILE* pipe = popen(("(" + command + ") 2>&1").c_str(), "r");
  std::array<char, 4'096> buffer{};
  while (const std::size_t count = std::fread(buffer.data(), 1, buffer.size(), pipe)) {
    result.output.append(buffer.data(), count);
  }
  const int status = pclose(pipe);
  result.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return result;
}

TEST(SdkPackageTest, TheExampleIsBuiltFromTheInstalledPackageAndTrades) {
  const TemporaryDirectory directory;
  const std::string prefix = directory.Path("prefix");
  const std::string example = directory.Path("trade");
  const ShellResult installed = RunShell("cmake --install '" + BuildDirectory() +
                                         "' --component sdk --prefix '" + prefix + "'");
  ASSERT_EQ(installed.exit_code, 0) << installed.output;
  std::filesystem::copy(SourceDirectory() + "/examples/trade", example);
  const ShellResult built =
      RunShell("cd '" + example + "' && cmake -S . -B build -DCMAKE_PREFIX_PATH='" + prefix +
               "' && cmake --build build");
  ASSERT_EQ(built.exit_code, 0) << built.output;

  for (const auto& [version, is_found] :
       {std::pair{"0.1", true}, {kProgramVersion, true}, {"99", false}}) {
    const std::string project = directory.Path(version);
    std::filesystem::create_directory(project);
    std::ofstream(project + "/CMakeLists.txt")
        << "cmake_minimum_required(VERSION 3.16)\nproject(user CXX)\nfind_package(Lockstep "
        << version << " REQUIRED)\nmessage(\"found ${Lockstep_VERSION}\")\n";
    const ShellResult asked = RunShell(
        "cd '" + project + "' && cmake -S . -B build -DCMAKE_PREFIX_PATH='" + prefix + "'");
    EXPECT_EQ(asked.output.contains(std::string("found ") + kProgramVersion), is_found)
        << asked.output;
  }

  // The exchange embeds a Coordinator, so that both kinds of address work.
  const auto exchange = LocalExchange::Start(BuildDirectory() + "/lockstep", directory.Path("data"),
                                             {"--coordinator", "embedded", "--cluster", "A"});
  ASSERT_TRUE(exchange) << exchange.error().message();
  const auto keys = ReadKeysFile((*exchange)->keys_path());
  ASSERT_TRUE(keys) << keys.error().message();
  for (const std::string& address :
       {(*exchange)->sbe_address(), "http://" + (*exchange)->http_address()}) {
    const ShellResult traded =
        RunShell("LOCKSTEP_API_KEY='" + keys->maker.api_key + "' LOCKSTEP_API_SECRET='" +
                 keys->maker.api_secret + "' '" + example + "/build/trade' " + address);
    EXPECT_EQ(traded.exit_code, 0) << traded.output;
    EXPECT_NE(traded.output.find(" rests\n"), std::string::npos) << traded.output;
    EXPECT_NE(traded.output.find("cancelled\n"), std::string::npos) << traded.output;
  }
  const ShellResult rejected = RunShell("LOCKSTEP_API_KEY=nobody LOCKSTEP_API_SECRET=x '" +
                                        example + "/build/trade' " + (*exchange)->sbe_address());
  EXPECT_EQ(rejected.exit_code, 1);
  EXPECT_NE(rejected.output.find("BAD_CREDENTIALS"), std::string::npos) << rejected.output;
}

}  // namespace
}  // namespace lockstep
