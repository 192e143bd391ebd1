// lockstep trace: shows a request's latency breakdown.
// See docs/operate/operations.md, "Follow one request".
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <rapidjson/document.h>

#include <CLI/CLI.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "apps/common/command_error.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "node/cluster/cluster_survey.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

struct TraceArguments {
  std::string id;
  std::string http = "127.0.0.1:8080";
};

// The timestamps, in ns, that the processes on the request's path recorded.
struct Trace {
  struct Process {
    std::int64_t received = 0;
    std::int64_t sent = 0;

    [[nodiscard]] double TotalMs() const { return static_cast<double>(sent - received) / kNsPerMs; }
  };

  std::string request;
  std::int64_t status = 0;
  std::vector<Process> processes;  // in the order they received the request
  std::int64_t position = 0;       // log position; 0: the request wrote no entry
  std::int64_t sequenced = 0;
  std::int64_t matched = 0;
};

// `recorded` comes from one process, and nests the record of the next process.
void Read(const rapidjson::Value& recorded, Trace& trace) {
  const JsonReader reader(recorded);
  reader.Take("position", trace.position);
  reader.Take("sequencedNs", trace.sequenced);
  reader.Take("matchedNs", trace.matched);
  if (recorded.HasMember("receivedNs")) {
    Trace::Process& process = trace.processes.emplace_back();
    reader.Take("receivedNs", process.received);
    reader.Take("sentNs", process.sent);
  }
  if (const auto next = recorded.FindMember("next");
      next != recorded.MemberEnd() && next->value.IsObject()) {
    Read(next->value, trace);
  }
}

void PrintStage(double ms, const char* what) { fmt::print("{:>10.3f} ms  {}\n", ms, what); }
void PrintStage(std::int64_t from_ns, std::int64_t to_ns, const char* what) {
  PrintStage(static_cast<double>(to_ns - from_ns) / kNsPerMs, what);
}

void Print(const Trace& trace) {
  const Trace::Process& first = trace.processes.front();
  const Trace::Process& last = trace.processes.back();
  fmt::print("{:%Y-%m-%d %H:%M:%S}.{:03}  {}, answered with {} after {:.3f} ms\n",
             fmt::gmtime(first.received / kNsPerSecond), first.received / kNsPerMs % 1'000,
             trace.request, trace.status, first.TotalMs());
  if (trace.processes.size() > 1) {
    // Each duration is measured on one clock, so clock skew between the machines does not matter.
    PrintStage(first.TotalMs() - last.TotalMs(), "edge: processing and the round trip to the node");
  }
  if (trace.position == 0) {
    PrintStage(last.TotalMs(), "node: this request wrote nothing into the log");
    return;
  }
  PrintStage(last.received, trace.sequenced, "gateway: until the order was sequenced");
  PrintStage(trace.sequenced, trace.matched, "log and engine: until it was durable and executed");
  PrintStage(trace.matched, last.sent, "gateway: until the response was sent");
  fmt::print("{:>13}  position {} of the log\n", "", trace.position);
}

// Prints the traces that the process at `address` has kept. Returns false if it has none for `id`.
Result<bool> ShowTracesAt(const std::string& address, const std::string& id) {
  RestClient client(address);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, client.Send(MakePublicRequest(
                                                     "/trace/v1", RestParameters().Add("id", id))));
  const auto traces = ReadJson<std::vector<Trace>>(
      response.body, "the response", [](JsonReader& reader, std::vector<Trace>& all) {
        if (const auto* const list = reader.Find("traces"); list != nullptr && list->IsArray()) {
          for (const rapidjson::Value& entry : list->GetArray()) {
            Trace& trace = all.emplace_back();
            JsonReader recorded(entry);
            trace.request = recorded.Text("request");
            trace.status = recorded.Number("status");
            Read(entry, trace);
            if (trace.processes.empty()) {
              return Status(StatusCode::kCorruption, "a trace has no receivedNs");
            }
          }
        }
        return Status::Ok();
      });
  if (!traces) {
    return std::unexpected(traces.error());
  }
  for (const Trace& trace : *traces) {
    Print(trace);
  }
  return !traces->empty();
}

int ShowTrace(const TraceArguments& arguments) {
  const auto known = ShowTracesAt(arguments.http, arguments.id);
  if (!known) {
    return FailCommand("trace", arguments.http + ": " + known.error().message());
  }
  bool found = *known;
  if (!found) {  // another node of the cluster may have served the request
    const SurveyedNode queried = QueryNode({.id = -1, .rest = arguments.http, .sbe = {}});
    const auto& status = queried.status ? queried.status : queried.public_part;
    for (const MemberAddresses& member :
         status ? status->members : std::vector<MemberAddresses>()) {
      found = ShowTracesAt(member.rest, arguments.id).value_or(false) || found;
    }
  }
  if (!found) {
    PrintError("trace",
               "no request with the header X-Request-Id: " + arguments.id + " is known here");
  }
  return found ? 0 : kExitFailed;
}

}  // namespace

void AddTraceCommand(CLI::App& root, int& exit_code) {
  auto arguments = std::make_shared<TraceArguments>();
  CLI::App& trace = *root.add_subcommand(
      "trace", "Show the latency breakdown of a request that carried an X-Request-Id header");
  trace.add_option("ID", arguments->id, "The value of that header")->required();
  trace
      .add_option("--http", arguments->http,
                  "HTTP address:port of the edge or exchange that received the request, or of any "
                  "node of the cluster")
      ->capture_default_str();
  trace.callback([arguments, &exit_code] { exit_code = ShowTrace(*arguments); });
}

}  // namespace lockstep
