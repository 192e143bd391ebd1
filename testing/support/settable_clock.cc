#include "testing/support/settable_clock.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "testing/support/directories.h"

namespace lockstep::testing_support {

std::unique_ptr<SettableClock> SettableClock::Make(const std::string& directory) {
  const std::string library = directory + "/machine_clock.so";
  const std::string compile = "cc -shared -fPIC -O2 -o " + library + " " + SourceDirectory() +
                              "/testing/support/machine_clock.c";
  if (std::system(compile.c_str()) != 0) {
    return nullptr;
  }
  std::unique_ptr<SettableClock> clock(new SettableClock(directory));
  std::ofstream(clock->time_path_).close();
  clock->SetAhead(0);
  clock->SetSlept(0);
  std::ofstream(clock->executable_)
      << "#!/bin/sh\nexport LD_PRELOAD=" << library << " LOCKSTEP_TEST_CLOCK=" << clock->time_path_
      << "\nexec " << BuildDirectory() << "/lockstep \"$@\"\n";
  std::filesystem::permissions(clock->executable_, std::filesystem::perms::owner_all);
  return clock;
}

void SettableClock::SetAhead(std::int64_t seconds) const { Write(0, seconds); }

void SettableClock::SetSlept(std::int64_t seconds) const { Write(1, seconds); }

void SettableClock::Write(int index, std::int64_t seconds) const {
  // Use a single write: the processes have mapped the file into memory.
  const std::int64_t ahead_ns = seconds * 1'000'000'000;
  std::fstream file(time_path_, std::ios::in | std::ios::out | std::ios::binary);
  file.seekp(index * std::streamoff{sizeof(ahead_ns)});
  file.write(reinterpret_cast<const char*>(&ahead_ns), sizeof(ahead_ns));
}

}  // namespace lockstep::testing_support
