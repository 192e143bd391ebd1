// A recorded trading day as a sequence of order events, independent of the file format.
#pragma once

#include <cstdint>

#include "base/status.h"

namespace lockstep {

enum class TapeAction : std::uint8_t {
  kAdd,      // a new order of `quantity`
  kReduce,   // the order is reduced by `quantity` and keeps its priority
  kCancel,   // the order was cancelled
  kExecute,  // a taker executed `quantity` of the order
  kChange,   // the order now has `price` and the open quantity `quantity`
};

struct TapeEvent {
  std::int64_t timestamp_ns = 0;  // on the tape's own clock; only differences are meaningful
  TapeAction action = TapeAction::kAdd;
  bool is_buy = false;             // side of the resting order
  bool is_synthetic = false;       // added by the tape's publisher, not a venue event
  std::uint64_t order_id = 0;      // the venue's order id
  std::int64_t price_ticks = 0;    // in units of 10^-price_scale
  std::int64_t quantity_lots = 0;  // in units of 10^-quantity_scale
};

class TapeReader {
 public:
  virtual ~TapeReader() = default;

  // Reads the next event. Returns false at the end. kCorruption names the invalid line.
  [[nodiscard]] virtual Result<bool> Next(TapeEvent& event) = 0;

  [[nodiscard]] virtual std::uint8_t price_scale() const = 0;
  [[nodiscard]] virtual std::uint8_t quantity_scale() const = 0;
  // The fraction of the file read so far, 0 to 1.
  [[nodiscard]] virtual double Progress() const = 0;
};

}  // namespace lockstep
