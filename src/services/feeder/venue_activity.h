// Remembers when a venue's market last changed, across connections.
//
// A message does not show a live market: venues repeat quotes, and send a snapshot to each new
// connection. Only a book or a trade that differs from the last one does.
// Threads: not synchronised.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

namespace lockstep {

// What a price is taken from.
struct PriceBasis {
  enum class Kind : std::uint8_t {
    kBook,
    kTrade,         // the message has the trade's time
    kUndatedTrade,  // a ticker's last price, which may be of any age
  };

  Kind kind = Kind::kBook;
  std::size_t hash = 0;
};

class VenueActivity {
 public:
  // Returns when this book or trade first appeared; 0: unknown. The message's `time_ns` dates only
  // the first book or trade, and `now_ns` dates each change. All times are since 1970.
  [[nodiscard]] std::int64_t Note(const PriceBasis& basis, std::int64_t time_ns,
                                  std::int64_t now_ns) {
    Last& last = basis.kind == PriceBasis::Kind::kBook ? book_ : trade_;
    if (!last.hash) {
      last.changed_ns = basis.kind == PriceBasis::Kind::kUndatedTrade ? 0 : time_ns;
    } else if (last.hash != basis.hash) {
      last.changed_ns = now_ns;
    }
    last.hash = basis.hash;
    return last.changed_ns;
  }

 private:
  struct Last {
    std::optional<std::size_t> hash;
    std::int64_t changed_ns = 0;
  };

  Last book_;
  Last trade_;
};

}  // namespace lockstep
