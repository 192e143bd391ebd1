// Mixes custody commands and queries (docs/reference/matching.md §20) into another generator's run:
// few addresses and ids, small limits, late repeats, and days that pass quickly.
//
// Determinism: the same seed and the same responses give the same steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "testing/differential/generator.h"
#include "testing/differential/run.h"
#include "testing/model/model_engine.h"

namespace lockstep::testing {

class CustodyGenerator {
 public:
  using Market = std::function<Step(const model::ModelEngine&)>;

  // `market` gives the steps between the custody commands.
  CustodyGenerator(std::uint64_t seed, Market market);

  // Returns the next step. `model` must have applied the previous steps.
  [[nodiscard]] Step Next(const model::ModelEngine& model);

 private:
  // These return a message, or some of its fields, in text form.
  std::string AnyCommand(const model::ModelEngine& model);
  std::string RandomTerms();
  std::string RandomNetworkCommand(const model::CustodyState& custody);
  std::string RandomAdvance(const model::CustodyState& custody);
  std::string RandomCollection();
  std::string RandomOpening();
  std::string RandomStamp();
  std::string RandomAddress(std::int64_t choices);
  std::string RandomNetwork();
  // One of `choices` short texts; rarely an invalid one, or one of the max length.
  std::string RandomText(std::int64_t choices, std::size_t max_bytes);
  std::int64_t RandomAccount();
  std::int64_t RandomAsset();
  std::int64_t RandomAmount();

  Random random_;
  Market market_;
  std::vector<std::string> sent_;
  std::int64_t now_ns_ = 0;
  std::int64_t skipped_ns_ = 0;  // added to the market's time
};

}  // namespace lockstep::testing
