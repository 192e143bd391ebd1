#include "testing/simulation/planted.h"

#include <cstddef>
#include <span>
#include <vector>

#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {
namespace {

std::vector<std::byte> WithoutOrderNumbers(std::span<const std::byte> entry) {
  std::vector<std::byte> copy(entry.begin(), entry.end());
  EntryReader reader(copy);
  for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
    if (ReadMessageHeader(command).template_id == sbe::SessionStep::sbeTemplateId() &&
        DecodeSessionStep(command).kind == StepKind::EXECUTE) {
      Decode<sbe::SessionStep>(command).number(0);
    }
  }
  return copy;
}

class FaultyEngine final : public StateMachine {
 public:
  FaultyEngine(Planted planted, StateMachine& engine) : planted_(planted), engine_(engine) {}

  [[nodiscard]] Status LoadSnapshot(SnapshotReader& reader) override {
    return engine_.LoadSnapshot(reader);
  }
  void Apply(std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry) override {
    if (planted_ == Planted::kCountsNoOrders) {
      engine_.Apply(position, timestamp_ns, WithoutOrderNumbers(entry));
      return;
    }
    if (planted_ == Planted::kForgetsRequests) {
      // Engine time runs faster than real time, identically on each replica.
      constexpr std::int64_t kFaster = 1'200;
      timestamp_ns = MachineClock::kBeginNs + (timestamp_ns - MachineClock::kBeginNs) * kFaster;
    } else if (++entries_ % 1'000 == 0) {
      return;
    }
    engine_.Apply(position, timestamp_ns, entry);
  }
  void WriteImage() override { engine_.WriteImage(); }
  void OnLeadership(std::int64_t term, std::int32_t leader) override {
    engine_.OnLeadership(term, leader);
  }
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const override {
    return engine_.WriteSnapshot(writer);
  }
  [[nodiscard]] std::uint64_t Digest() const override { return engine_.Digest(); }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override { return INT64_MAX; }
  [[nodiscard]] RulesInForce Rules() const override { return engine_.Rules(); }
  void ReadPools(PoolFills& pools) const override { engine_.ReadPools(pools); }

 private:
  const Planted planted_;
  StateMachine& engine_;
  std::uint64_t entries_ = 0;
};

}  // namespace

std::unique_ptr<StateMachine> MakeFaulty(Planted planted, std::int32_t member,
                                         StateMachine& engine) {
  const bool is_faulty = planted == Planted::kForgetsRequests ||
                         planted == Planted::kCountsNoOrders ||
                         (planted == Planted::kForgetsAnOrder && member == 1);
  return is_faulty ? std::make_unique<FaultyEngine>(planted, engine) : nullptr;
}

}  // namespace lockstep::simulation
