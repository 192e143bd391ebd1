#include "bench/bench_command.h"

#include <CLI/CLI.hpp>

#include "bench/api_bench.h"
#include "bench/auth_bench.h"
#include "bench/cluster_bench.h"
#include "bench/cluster_member.h"
#include "bench/contract_bench.h"
#include "bench/edge_bench.h"
#include "bench/endurance_bench.h"
#include "bench/engine_bench.h"
#include "bench/failover_bench.h"
#include "bench/fix_bench.h"
#include "bench/history_bench.h"
#include "bench/http_bench.h"
#include "bench/journal_bench.h"
#include "bench/market_data_bench.h"
#include "bench/reference_bench.h"
#include "bench/rest_bench.h"
#include "bench/restart_bench.h"
#include "bench/sbe_bench.h"
#include "bench/sdk_bench.h"
#include "bench/trigger_bench.h"
#include "bench/wireguard_bench.h"
#include "bench/ws_bench.h"

namespace lockstep {

void AddBenchCommand(CLI::App& root, int& exit_code) {
  CLI::App& bench =
      *root.add_subcommand("bench", "Benchmark one component of Lockstep on this machine");
  bench.require_subcommand(1);
  AddApiBench(bench, exit_code);
  AddAuthBench(bench, exit_code);
  AddClusterBench(bench, exit_code);
  AddClusterMember(bench, exit_code);
  AddEdgeBench(bench, exit_code);
  AddEnduranceBench(bench, exit_code);
  AddEngineBench(bench, exit_code);
  AddTriggerBench(bench, exit_code);
  AddContractBench(bench, exit_code);
  AddFailoverBench(bench, exit_code);
  AddFixBench(bench, exit_code);
  AddHistoryBench(bench, exit_code);
  AddJournalBench(bench, exit_code);
  AddMarketDataBench(bench, exit_code);
  AddSbeBench(bench, exit_code);
  AddSdkBench(bench, exit_code);
  AddReferenceBench(bench, exit_code);
  AddRestBench(bench, exit_code);
  AddRestartBench(bench, exit_code);
  AddHttpBench(bench, exit_code);
  AddWireGuardBench(bench, exit_code);
  AddWsBench(bench, exit_code);
}

}  // namespace lockstep
