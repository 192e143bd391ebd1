#include "testing/continuity/host.h"

#include <filesystem>
#include <fstream>
#include <sstream>

#include "testing/continuity/http_network.h"

namespace lockstep::continuity {

void Host::Start() {
  if (!std::exchange(is_on_, true)) {
    supervisor_ = Sim().Spawn(Sim().process(), [this] { Supervise(); });
  }
}

void Host::Supervise() {
  while (is_on_) {
    process_ = &Sim().NewProcess(name_);
    Sim().Join(Sim().Spawn(*process_, [this] {
      Sim().Trace("EXIT " + program_(*this).message());
      Net().Kill(*process_);
    }));
    SleepMs(is_on_ ? 200 : 0);
  }
}

void Host::Kill() {
  is_on_ = false;
  if (process_ != nullptr) {
    Net().Kill(*process_);
  }
  if (supervisor_) {
    Sim().Join(*supervisor_);
  }
}

Host::Files Host::ReadDisk() const {
  Files files;
  for (const auto& file : std::filesystem::directory_iterator(directory_.path())) {
    std::ostringstream bytes;
    bytes << std::ifstream(file.path()).rdbuf();
    files[file.path().filename()] = bytes.str();
  }
  return files;
}

void Host::ReplaceDisk(const Files& files) {
  using std::filesystem::perms;
  Kill();
  ++disks_lost_;
  for (const auto& file : std::filesystem::directory_iterator(directory_.path())) {
    std::filesystem::remove_all(file.path());
  }
  for (const auto& [name, bytes] : files) {
    std::ofstream(directory_.Path(name)) << bytes;
    std::filesystem::permissions(directory_.Path(name), perms::owner_read | perms::owner_write);
  }
}

}  // namespace lockstep::continuity
