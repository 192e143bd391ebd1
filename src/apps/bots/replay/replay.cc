#include "apps/bots/replay/replay.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/clock.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kRowsBetweenProgress = 256;
constexpr std::uint64_t kRowsReadBetweenProgress = std::uint64_t{1} << 18U;
// Short enough to keep both sessions alive during a gap in the tape.
constexpr std::int64_t kMaxPauseMs = 100;

// Waits until the event is due, and keeps both sessions alive meanwhile.
Status Pace(std::int64_t due_ns, const Clock& clock, const ReplayMarket& market) {
  for (;;) {
    const std::int64_t wait_ms = (due_ns - clock.MonotonicNs()) / kNsPerMs;
    if (wait_ms <= 0) {
      return Status::Ok();
    }
    LOCKSTEP_RETURN_IF_ERROR(market.taker->Idle(0));
    LOCKSTEP_RETURN_IF_ERROR(market.maker->Idle(std::min(wait_ms, kMaxPauseMs)));
  }
}

double PerCent(std::uint64_t part, std::uint64_t whole) {
  return whole == 0 ? 0.0 : 100.0 * static_cast<double>(part) / static_cast<double>(whole);
}

}  // namespace

Result<TapeSummary> ReadAhead(TapeReader& tape, const ReplayOptions& options) {
  TapeSummary summary;
  TapeEvent event;
  while (options.max_rows == 0 || summary.rows < options.max_rows) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more, tape.Next(event));
    if (!more) {
      break;
    }
    summary.highest_price_ticks = std::max(summary.highest_price_ticks, event.price_ticks);
    summary.highest_quantity_lots = std::max(summary.highest_quantity_lots, event.quantity_lots);
    if (++summary.rows % kRowsReadBetweenProgress == 0 && options.on_progress) {
      options.on_progress(tape.Progress(), 0);
    }
  }
  return summary;
}

Result<ReplayReport> RunReplay(TapeReader& tape, Replay& replay, const ReplayMarket& market,
                               const ReplayOptions& options) {
  const SystemClock clock;
  const std::int64_t started_ns = clock.MonotonicNs();
  ReplayReport report;
  TapeEvent event;
  std::int64_t first_timestamp_ns = 0;
  while (options.max_rows == 0 || report.rows < options.max_rows) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto more, tape.Next(event));
    if (!more) {
      break;
    }
    if (report.rows++ == 0) {
      first_timestamp_ns = event.timestamp_ns;
    }
    Status status;
    if (options.speed > 0) {
      const auto elapsed_ns = static_cast<double>(event.timestamp_ns - first_timestamp_ns);
      status =
          Pace(started_ns + static_cast<std::int64_t>(elapsed_ns / options.speed), clock, market);
    }
    if (status.ok()) {
      status = replay.OnEvent(event);
    }
    if (!status.ok()) {
      return std::unexpected(status);
    }
    if (report.rows % kRowsBetweenProgress == 0) {
      // The taker may have nothing to send for a long time, so keep its session alive.
      LOCKSTEP_RETURN_IF_ERROR(market.taker->Idle(0));
      if (options.on_progress) {
        options.on_progress(tape.Progress(), report.rows);
      }
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(replay.Finish());
  report.seconds = static_cast<double>(clock.MonotonicNs() - started_ns) / 1e9;
  report.commands = market.maker->sent_count() + market.taker->sent_count();
  report.unexpected_rejects = market.maker->reject_count() + market.taker->reject_count();
  report.first_reject = market.maker->first_reject().empty() ? market.taker->first_reject()
                                                             : market.maker->first_reject();
  replay.Report(report);
  return report;
}

std::string ReplayReport::ToJson() const {
  return fmt::format(
      "{{\n  \"rows\": {},\n  \"commands\": {},\n  \"trades\": {},\n  \"known\": {},\n"
      "  \"known_match\": {},\n  \"queued\": {},\n  \"queued_match\": {},\n"
      "  \"levels_reentered\": {},\n  \"already_filled\": {},\n  \"unknown_orders\": {},\n"
      "  \"unexpected_rejects\": {},\n  \"seconds\": {:.3f},\n"
      "  \"position\": {},\n  \"digest\": \"{:016x}\"\n}}\n",
      rows, commands, trades, known, known_match, queued, queued_match, levels_reentered,
      already_filled, unknown_orders, unexpected_rejects, seconds, position, digest);
}

std::string ReplayReport::ToText() const {
  std::string text = fmt::format(
      "{} rows, {} commands in {:.2f} s ({:.0f} commands/s), {} trades, {} unexpected rejects\n",
      rows, commands, seconds, static_cast<double>(commands) / std::max(seconds, 1e-9), trades,
      unexpected_rejects);
  if (!first_reject.empty()) {
    text += fmt::format("first reject: {}\n", first_reject);
  }
  if (known > 0) {
    text += fmt::format(
        "maker as the venue chose it: {} of {} known executions ({:.2f} %), {} of {} where two or "
        "more were queued ({:.2f} %)\n",
        known_match, known, PerCent(known_match, known), queued_match, queued,
        PerCent(queued_match, queued));
  }
  if (already_filled + unknown_orders > 0) {
    text += fmt::format(
        "{} changes or cancels came after the exchange had executed the order, {} "
        "named orders older than the tape\n",
        already_filled, unknown_orders);
  }
  return text + fmt::format("digest {:016x} at position {}\n", digest, position);
}

}  // namespace lockstep
