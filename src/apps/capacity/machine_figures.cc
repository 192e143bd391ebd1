#include "apps/capacity/machine_figures.h"

#include <fmt/format.h>

#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

template <class Figures, class Each>
void ForEachOrderFigure(const std::string& protocol, Figures& order, const Each& each) {
  each(protocol + "MostPerSecond", order.max_per_second);
  each(protocol + "GatewayNs", order.gateway_ns);
  each(protocol + "SequencerNs", order.sequencer_ns);
  each(protocol + "EngineNs", order.engine_ns);
  each(protocol + "RouterNs", order.router_ns);
  each(protocol + "HistoryNs", order.history_ns);
  each(protocol + "AllNs", order.all_ns);
  each(protocol + "ReceivedBytes", order.received_bytes);
  each(protocol + "SentBytes", order.sent_bytes);
}

// Calls each(name, field) for every figure, so that the writer and the parser share one list.
template <class Figures, class Each>
void ForEachFigure(Figures& figures, const Each& each) {
  each("cores", figures.cores);
  each("memoryBytes", figures.memory_bytes);
  each("syncNs", figures.sync_ns);
  ForEachOrderFigure("rest", figures.rest, each);
  ForEachOrderFigure("sbe", figures.sbe, each);
  each("logBytesOfOrder", figures.log_bytes_per_order);
  each("logBytesOfEntry", figures.log_bytes_per_entry);
  each("historyBytesOfOrder", figures.history_bytes_per_order);
  each("memoryOfProcess", figures.process_memory);
  each("memoryOfOpenOrder", figures.memory_per_open_order);
  each("messageNs", figures.message_ns);
  each("messageBytes", figures.message_bytes);
}

}  // namespace

std::string ToJson(const MachineFigures& figures) {
  std::string text;
  ForEachFigure(figures, [&](const std::string& name, std::int64_t value) {
    text += fmt::format("{}\"{}\":{}", text.empty() ? "{" : ",", name, value);
  });
  return text + fmt::format(",\"otherWorkPercent\":{}}}", figures.other_work_percent);
}

Result<MachineFigures> ParseMachineFigures(std::string_view json) {
  return ReadJson<MachineFigures>(
      json, "the figures file", [](JsonReader& reader, MachineFigures& figures) {
        ForEachFigure(figures, [&](const std::string& name, std::int64_t& value) {
          value = reader.Number(name.c_str());
        });
        reader.Take("otherWorkPercent", figures.other_work_percent);
        return Status::Ok();
      });
}

}  // namespace lockstep
