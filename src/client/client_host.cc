#include "client/client_host.h"

#include <sys/random.h>

#include "base/assert.h"
#include "client/socket_stream.h"

namespace lockstep {
namespace {

class Machine final : public ClientHost {
 public:
  [[nodiscard]] const Clock& clock() const override { return clock_; }

  [[nodiscard]] std::uint64_t RandomNumber() const override {
    std::uint64_t value = 0;
    // A read of 8 bytes is never short; the call blocks until the kernel's pool is ready.
    LOCKSTEP_ASSERT(getrandom(&value, sizeof(value), 0) == sizeof(value));
    return value;
  }

  [[nodiscard]] Result<std::unique_ptr<ByteStream>> Connect(
      const std::string& address) const override {
    return SocketStream::Begin(address);
  }

 private:
  SystemClock clock_;
};

}  // namespace

const ClientHost& ClientHost::ThisMachine() {
  static const Machine machine;
  return machine;
}

}  // namespace lockstep
