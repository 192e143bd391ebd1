#include "bench/common/cpu_time.h"

#include <sys/types.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <system_error>

namespace lockstep {

std::map<std::string, double> CpuSecondsByThread(pid_t process) {
  std::map<std::string, double> seconds;
  std::error_code error;
  const std::string tasks = "/proc/" + std::to_string(process) + "/task";
  for (const auto& task : std::filesystem::directory_iterator(tasks, error)) {
    std::string name;
    double running_ns = 0;
    // schedstat holds nanoseconds on a CPU, nanoseconds waiting for one, and time slices.
    std::getline(std::ifstream(task.path() / "comm"), name);
    if (std::ifstream(task.path() / "schedstat") >> running_ns) {
      seconds[name] += running_ns / 1e9;
    }
  }
  return seconds;
}

double CpuSecondsWithChildren(pid_t process) {
  // proc_pid_stat(5): field 2, the name, ends with the last ')'. Fields 14 to 17 are the times.
  std::string line;
  std::getline(std::ifstream("/proc/" + std::to_string(process) + "/stat"), line);
  std::istringstream fields(line.substr(line.rfind(')') + 1));
  double ticks = 0;
  std::string field;
  for (int number = 3; number <= 17 && fields >> field; ++number) {
    ticks += number >= 14 ? std::stod(field) : 0;
  }
  return ticks / static_cast<double>(sysconf(_SC_CLK_TCK));
}

std::map<std::string, double> UsedBetween(const std::map<std::string, double>& before,
                                          const std::map<std::string, double>& after) {
  std::map<std::string, double> used;
  for (const auto& [name, seconds] : after) {
    const auto earlier = before.find(name);
    const double more = seconds - (earlier == before.end() ? 0 : earlier->second);
    if (more > 0) {
      used[name] = more;
    }
  }
  return used;
}

double SumOf(const std::map<std::string, double>& seconds) {
  double sum = 0;
  for (const auto& [name, one] : seconds) {
    sum += one;
  }
  return sum;
}

std::int64_t ResidentBytes(pid_t process) {
  std::int64_t all_pages = 0;
  std::int64_t resident_pages = 0;
  std::ifstream("/proc/" + std::to_string(process) + "/statm") >> all_pages >> resident_pages;
  return resident_pages * sysconf(_SC_PAGESIZE);
}

}  // namespace lockstep
