#include "bench/bench_command.h"

#include <CLI/CLI.hpp>

#include "bench/cluster/cluster_bench.h"
#include "bench/cluster/cluster_member.h"
#include "bench/cluster/endurance_bench.h"
#include "bench/cluster/reference_bench.h"
#include "bench/cluster/wireguard_bench.h"
#include "bench/engine/contract_bench.h"
#include "bench/engine/engine_bench.h"
#include "bench/engine/trigger_bench.h"
#include "bench/failover/failover_bench.h"
#include "bench/failover/restart_bench.h"
#include "bench/gateway/api_bench.h"
#include "bench/gateway/auth_bench.h"
#include "bench/gateway/edge_bench.h"
#include "bench/gateway/fix_bench.h"
#include "bench/gateway/http_bench.h"
#include "bench/gateway/rest_bench.h"
#include "bench/gateway/sbe_bench.h"
#include "bench/gateway/sdk_bench.h"
#include "bench/market_data/market_data_bench.h"
#include "bench/market_data/ws_bench.h"
#include "bench/storage/history_bench.h"
#include "bench/storage/journal_bench.h"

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
