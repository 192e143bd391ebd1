#include "sequencer/aeron/jvm/java_home.h"

#include <algorithm>
#include <charconv>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/os/program_folder.h"

namespace lockstep {
namespace {

constexpr const char* kInstalled = "/usr/lib/jvm";

std::vector<int> NumbersOf(std::string_view text) {
  std::vector<int> numbers;
  const char* const end = text.data() + text.size();
  for (const char* at = text.data(); at != end;) {
    int number = 0;
    const auto [next, error] = std::from_chars(at, end, number);
    if (error != std::errc()) {
      break;
    }
    numbers.push_back(number);
    at = next == end ? end : next + 1;
  }
  return numbers;
}

// Lower is better.
int RankOfJava(const std::vector<int>& version) {
  return version.empty() ? INT_MAX : std::max(0, version.front() - kNewestTestedJava);
}

// Checks an installation named by the settings or by JAVA_HOME.
Status CheckNamed(const std::string& source, const std::string& home) {
  const std::vector<int> version = JavaVersionOf(home);
  if (!version.empty() && version.front() < kOldestJava) {
    return {StatusCode::kNotFound, source + " names " + home + ", which is Java " +
                                       std::to_string(version.front()) + ": a node needs Java " +
                                       std::to_string(kOldestJava) + " or newer"};
  }
  return Status::Ok();
}

// The installation of the first `java` on the PATH. Empty: there is none, or it is too old.
// Relative directories are ignored, so that the working directory never decides which library is
// loaded.
std::string JavaOnPath() {
  const char* const variable = std::getenv("PATH");
  std::istringstream directories(variable == nullptr ? "" : variable);
  for (std::string directory; std::getline(directories, directory, ':');) {
    if (!directory.starts_with('/')) {
      continue;
    }
    std::error_code error;
    const std::filesystem::path program = std::filesystem::canonical(directory + "/java", error);
    if (!error) {
      const std::string home = program.parent_path().parent_path().string();
      const std::vector<int> version = JavaVersionOf(home);
      return !version.empty() && version.front() >= kOldestJava ? home : "";
    }
  }
  return "";
}

}  // namespace

std::vector<int> JavaVersionOf(const std::string& home) {
  constexpr std::string_view kKey = "JAVA_VERSION=\"";
  std::ifstream file(home + "/release");
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with(kKey)) {
      std::vector<int> version = NumbersOf(std::string_view(line).substr(kKey.size()));
      if (version.size() > 1 && version.front() == 1) {
        version.erase(version.begin());
      }
      return version;
    }
  }
  return {};
}

Status CheckJavaIsTested(const std::string& home) {
  const std::vector<int> version = JavaVersionOf(home);
  if (version.empty() || version.front() <= kNewestTestedJava) {
    return Status::Ok();
  }
  return {StatusCode::kUnavailable,
          home + " is Java " + std::to_string(version.front()) + ", which is untested: use Java " +
              std::to_string(kOldestJava) + " to " + std::to_string(kNewestTestedJava)};
}

std::vector<std::string> InstalledJavas(const std::string& directory) {
  std::vector<std::pair<std::vector<int>, std::string>> found;
  std::set<std::string> known;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
    std::error_code ignored;
    const std::string home = std::filesystem::canonical(entry.path(), ignored).string();
    if (!entry.is_directory(ignored) || !known.insert(home).second) {
      continue;
    }
    std::vector<int> version = JavaVersionOf(home);
    if (version.empty() || version.front() >= kOldestJava) {
      found.emplace_back(std::move(version), home);
    }
  }
  std::ranges::sort(found, [](const auto& left, const auto& right) {
    const int left_rank = RankOfJava(left.first);
    const int right_rank = RankOfJava(right.first);
    return left_rank != right_rank ? left_rank < right_rank : left > right;
  });
  std::vector<std::string> homes;
  homes.reserve(found.size());
  for (auto& [version, home] : found) {
    homes.push_back(std::move(home));
  }
  return homes;
}

Result<std::vector<std::string>> JavaHomes(const std::string& setting) {
  if (std::string bundled = BesideProgram("java");
      setting.empty() && !JavaVersionOf(bundled).empty()) {
    return std::vector{std::move(bundled)};
  }
  const char* const variable = std::getenv("JAVA_HOME");
  const std::string home = !setting.empty() || variable == nullptr ? setting : variable;
  if (!home.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(CheckNamed(setting.empty() ? "JAVA_HOME" : "java_home", home));
    return std::vector{home};
  }
  auto homes = InstalledJavas(kInstalled);
  if (std::string on_path = JavaOnPath();
      !on_path.empty() && std::ranges::find(homes, on_path) == homes.end()) {
    const bool is_best = !homes.empty() && RankOfJava(JavaVersionOf(on_path)) <
                                               RankOfJava(JavaVersionOf(homes.front()));
    homes.insert(is_best ? homes.begin() : homes.end(), std::move(on_path));
  }
  if (homes.empty()) {
    return Error(StatusCode::kNotFound,
                 std::string("no Java ") + std::to_string(kOldestJava) + " or newer is below " +
                     kInstalled +
                     " or on the PATH: install one, or set JAVA_HOME or [cluster] java_home");
  }
  return homes;
}

}  // namespace lockstep
