#include "net/send_batch.h"

#include <linux/io_uring.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

#include "base/assert.h"
#include "base/os/posix_file.h"

namespace lockstep {
namespace {

// With MSG_DONTWAIT, io_uring reports a full socket as EAGAIN and does not wait for room.
constexpr int kBatchSendFlags = MSG_DONTWAIT | MSG_NOSIGNAL;

// `result`: a number of bytes, or a negated errno.
SendBatch::Outcome ToSendOutcome(ssize_t result) {
  return {.failed = result < 0 && result != -EAGAIN,
          .bytes = static_cast<std::size_t>(std::max<ssize_t>(result, 0))};
}

SendBatch::Outcome SendDirectly(int socket, std::string_view bytes) {
  for (;;) {
    const ssize_t sent = send(socket, bytes.data(), bytes.size(), kBatchSendFlags);
    if (sent >= 0 || errno != EINTR) {
      return ToSendOutcome(sent >= 0 ? sent : -errno);
    }
  }
}

}  // namespace

// The submission and completion queues that this process shares with the kernel: io_uring(7).
class SendBatch::Ring {
 public:
  // Returns null if io_uring is forbidden or too old.
  static std::unique_ptr<Ring> Open() {
    auto ring = std::make_unique<Ring>();
    io_uring_params& params = ring->params_;
    ring->descriptor_ = FileDescriptor(
        static_cast<int>(syscall(SYS_io_uring_setup, static_cast<unsigned>(kMaxSends), &params)));
    // This feature is from Linux 5.7, which also has IORING_OP_SEND and one mapping for both queues.
    if (!ring->descriptor_.IsOpen() || (params.features & IORING_FEAT_FAST_POLL) == 0) {
      return nullptr;
    }
    ring->queues_ =
        ring->Map(std::max(params.sq_off.array + params.sq_entries * sizeof(std::uint32_t),
                           params.cq_off.cqes + params.cq_entries * sizeof(io_uring_cqe)),
                  IORING_OFF_SQ_RING);
    ring->requests_ = ring->Map(params.sq_entries * sizeof(io_uring_sqe), IORING_OFF_SQES);
    if (ring->queues_.empty() || ring->requests_.empty()) {
      return nullptr;
    }
    return ring;
  }

  Ring() = default;
  ~Ring() {
    for (const std::span<std::byte> mapping : {queues_, requests_}) {
      if (!mapping.empty()) {
        munmap(mapping.data(), mapping.size());
      }
    }
  }
  Ring(const Ring&) = delete;
  Ring& operator=(const Ring&) = delete;

  // Returns how many of the first entries the kernel took, and sets their outcomes. If it did not
  // take all, the ring must not be used again.
  std::size_t Send(std::span<const Entry> entries, std::span<Outcome> outcomes) {
    const std::atomic_ref tail(*At<std::uint32_t>(params_.sq_off.tail));
    std::uint32_t next = tail.load(std::memory_order_relaxed);
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const std::uint32_t slot = next++ & (params_.sq_entries - 1);
      io_uring_sqe& request = reinterpret_cast<io_uring_sqe*>(requests_.data())[slot];
      request = {};
      request.opcode = IORING_OP_SEND;
      request.fd = entries[i].socket;
      request.addr = reinterpret_cast<std::uintptr_t>(entries[i].bytes.data());
      request.len = static_cast<std::uint32_t>(entries[i].bytes.size());
      request.msg_flags = kBatchSendFlags;
      request.user_data = i;
      At<std::uint32_t>(params_.sq_off.array)[slot] = slot;
    }
    tail.store(next, std::memory_order_release);
    const auto taken = static_cast<std::size_t>(std::max(Enter(entries.size(), 0), 0L));
    for (std::size_t i = 0; i < taken; ++i) {
      const io_uring_cqe completion = TakeCompletion();
      const Entry& entry = entries[completion.user_data];
      outcomes[completion.user_data] = completion.res == -EINTR
                                           ? SendDirectly(entry.socket, entry.bytes)
                                           : ToSendOutcome(completion.res);
    }
    return taken;
  }

 private:
  // Returns an empty span on failure.
  [[nodiscard]] std::span<std::byte> Map(std::size_t bytes, off_t offset) const {
    void* const at = mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_POPULATE,
                          descriptor_.get(), offset);
    return at == MAP_FAILED ? std::span<std::byte>()
                            : std::span(static_cast<std::byte*>(at), bytes);
  }

  template <class Field>
  [[nodiscard]] Field* At(std::uint32_t offset) const {
    return reinterpret_cast<Field*>(queues_.data() + offset);
  }

  [[nodiscard]] long Enter(std::size_t to_submit, unsigned to_await) const {
    return syscall(SYS_io_uring_enter, descriptor_.get(), static_cast<unsigned>(to_submit),
                   to_await, IORING_ENTER_GETEVENTS, nullptr, std::size_t{0});
  }

  [[nodiscard]] io_uring_cqe TakeCompletion() const {
    const std::atomic_ref head(*At<std::uint32_t>(params_.cq_off.head));
    const std::atomic_ref tail(*At<std::uint32_t>(params_.cq_off.tail));
    const std::uint32_t next = head.load(std::memory_order_relaxed);
    while (tail.load(std::memory_order_acquire) == next) {
      static_cast<void>(Enter(0, 1));  // a signal may end the wait
    }
    const io_uring_cqe completion =
        At<io_uring_cqe>(params_.cq_off.cqes)[next & (params_.cq_entries - 1)];
    head.store(next + 1, std::memory_order_release);
    return completion;
  }

  io_uring_params params_{};
  FileDescriptor descriptor_;
  std::span<std::byte> queues_;
  std::span<std::byte> requests_;
};

SendBatch::SendBatch(Method method)
    : ring_(method == Method::kSend ? nullptr : Ring::Open()), buffer_(kMaxBytes) {}

SendBatch::~SendBatch() = default;

std::span<char> SendBatch::room() {
  return entries_.size() == kMaxSends ? std::span<char>() : std::span(buffer_).subspan(used_);
}

void SendBatch::Add(int socket, std::size_t bytes) {
  LOCKSTEP_ASSERT(bytes > 0 && bytes <= room().size());
  entries_.push_back({.socket = socket, .bytes = {buffer_.data() + used_, bytes}});
  used_ += bytes;
}

std::span<const SendBatch::Outcome> SendBatch::SendAll() {
  outcomes_.resize(entries_.size());
  std::size_t done = 0;
  if (ring_ != nullptr && entries_.size() > 1) {
    done = ring_->Send(entries_, outcomes_);
    if (done < entries_.size()) {
      ring_.reset();
    }
  }
  for (; done < entries_.size(); ++done) {
    outcomes_[done] = SendDirectly(entries_[done].socket, entries_[done].bytes);
  }
  entries_.clear();
  used_ = 0;
  return outcomes_;
}

}  // namespace lockstep
