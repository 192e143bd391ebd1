#include "testing/faults/aeron_counters.h"

#include <fmt/format.h>

#include <cstdint>
#include <fstream>
#include <ios>
#include <string>

namespace lockstep::testing_system {

bool LeakSocketCounters(pid_t node) {
  std::ifstream maps(fmt::format("/proc/{}/maps", node));
  std::string line;
  while (std::getline(maps, line) && !line.ends_with("/cnc.dat")) {
  }
  const std::string path = line.substr(line.rfind(' ') + 1);
  std::fstream file(fmt::format("/proc/{}/root{}", node, path),
                    std::ios::in | std::ios::out | std::ios::binary);
  const auto number_at = [&](std::streamoff offset) {
    std::int32_t number = 0;
    file.seekg(offset).read(reinterpret_cast<char*>(&number), sizeof(number));
    return number;
  };
  const auto copy_number = [&](std::streamoff from, std::streamoff to) {
    const std::int32_t number = number_at(from);
    file.seekp(to).write(reinterpret_cast<const char*>(&number), sizeof(number));
  };
  // The layouts of Aeron's CncFileDescriptor and Agrona's CountersReader.
  const std::streamoff metadata = 128 + number_at(4) + number_at(8);
  const std::streamoff values = metadata + number_at(12);
  const auto state_of = [&](std::streamoff counter) { return metadata + 512 * counter; };
  const auto type_of = [&](std::streamoff counter) { return state_of(counter) + 4; };
  const auto registration_of = [&](std::streamoff counter) { return values + 128 * counter + 8; };
  constexpr std::int32_t kAllocated = 1;
  constexpr std::int32_t kLocalSocketAddress = 14;
  int leaked = 0;
  for (int counter = 0; number_at(state_of(counter)) != 0; ++counter) {
    if (number_at(state_of(counter)) == kAllocated &&
        number_at(type_of(counter)) == kLocalSocketAddress) {
      copy_number(registration_of(counter), registration_of(leaked));
      copy_number(type_of(counter), type_of(leaked));
      ++leaked;
    }
  }
  return leaked > 0 && file.flush().good();
}

}  // namespace lockstep::testing_system
