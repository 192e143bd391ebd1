// Caches one JSON text for each symbol, for responses that list thousands of symbols. A text is
// rewritten on its first use after the symbol has changed.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "base/strong_id.h"
#include "net/io_thread.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

class SymbolTexts {
 public:
  // This many texts take about a millisecond to write.
  static constexpr std::size_t kTextsPerTurn = 100;

  enum class Market : std::uint8_t { kSpot, kFutures };
  // The text must depend only on the symbol and the rules.
  using Writer = std::function<void(JsonWriter&, const SymbolInfo&)>;

  SymbolTexts(const ReferenceData& reference, IoThread& loop, Market market, Writer write)
      : reference_(reference), loop_(loop), market_(market), write_(std::move(write)) {}

  // Valid until the next call.
  [[nodiscard]] std::string_view Of(const SymbolInfo& symbol) {
    Text& text = texts_[symbol.id];
    if (std::exchange(text.revision, symbol.revision) != symbol.revision) {
      bytes_ -= text.json.size();
      text.json.clear();
      JsonWriter json(text.json);
      write_(json, symbol);
      bytes_ += text.json.size();
    }
    return text.json;
  }

  // Calls `then` once all texts of the market are current: now, or after more turns of the loop.
  void WhenCurrent(std::function<void()> then) {
    if (RefreshSome()) {
      then();
    } else {
      loop_.Defer([this, next = std::move(then)]() mutable { WhenCurrent(std::move(next)); });
    }
  }

  // Enough room for all texts as one array inside an object.
  [[nodiscard]] std::size_t ArrayBytes() const { return bytes_ + texts_.size() + sizeof("[]}"); }

 private:
  struct Text {
    std::uint64_t revision = 0;
    std::string json;
  };

  // Returns true if no stale text is left.
  [[nodiscard]] bool RefreshSome() {
    if (current_revision_ == reference_.revision()) {
      return true;
    }
    std::size_t written = 0;
    for (const auto& [id, symbol] : reference_.symbols()) {
      if (symbol.perpetual.has_value() == (market_ == Market::kFutures) &&
          texts_[id].revision != symbol.revision) {
        if (++written > kTextsPerTurn) {
          return false;
        }
        static_cast<void>(Of(symbol));
      }
    }
    current_revision_ = reference_.revision();
    return true;
  }

  const ReferenceData& reference_;
  IoThread& loop_;
  const Market market_;
  const Writer write_;
  std::map<SymbolId, Text> texts_;
  std::size_t bytes_ = 0;
  std::uint64_t current_revision_ = 0;
};

}  // namespace lockstep
