#include "services/coordinator/coordinator.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_route.h"
#include "admin/audit_reader.h"
#include "admin/audited_actions.h"
#include "base/status.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_state.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "net/web_handler.h"
#include "protocol/contracts.h"
#include "protocol/permissions.h"
#include "protocol/rules.h"
#include "protocol/text/exchange_info_parts.h"
#include "protocol/text/json_writer.h"
#include "services/coordinator/action_driver.h"
#include "services/coordinator/admin_router.h"
#include "services/coordinator/cluster_removal.h"
#include "services/coordinator/cluster_witness.h"
#include "services/coordinator/debtor_watch.h"
#include "services/coordinator/map/cluster_records.h"
#include "services/coordinator/map/map_changes.h"
#include "services/coordinator/map/map_keeper.h"
#include "services/coordinator/map/map_readers.h"
#include "services/coordinator/map/map_survey.h"
#include "services/coordinator/map/node_registry.h"
#include "services/coordinator/migration_driver.h"
#include "services/coordinator/terms_driver.h"
#include "services/coordinator/transfer_driver.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

using Finish = AuditedActions::Finish;
using Task = AuditedActions::Task;
using OnChecked = std::function<void(const Status&)>;

constexpr std::uint64_t kEndpoint = 2'000;  // part of the request id
constexpr std::string_view kOwnRoot = "/coordinator";
constexpr std::string_view kNodeMarkets = "/admin/v1/symbol";
constexpr std::string_view kNodeAudit = "/admin/v1/audit";
constexpr std::string_view kNodeOperator = "/admin/v1/operator";
constexpr std::chrono::milliseconds kSurveyPoll{10};
constexpr ClusterCalls::Limits kReportLimits{.deadline = std::chrono::seconds(20),
                                             .attempt = std::chrono::seconds(20)};

std::string EpochMember(std::uint64_t epoch) { return "\"epoch\":" + std::to_string(epoch); }

PartitionCluster ReadCluster(ParameterReader& reader) {
  PartitionCluster cluster{.name = std::string(reader.Mandatory("cluster")), .nodes = {}};
  auto nodes = ParsePartitionNodes(reader.Mandatory("nodes"));
  if (nodes) {
    cluster.nodes = std::move(*nodes);
  } else if (!reader.failed()) {
    reader.Fail(ErrorKind::kInvalidJsonParameter, "nodes");
  }
  return cluster;
}

PlacedSymbol ReadPlacement(ParameterReader& reader) {
  PlacedSymbol symbol;
  symbol.symbol = reader.Mandatory("symbol");
  symbol.market =
      reader.Optional("market").value_or(IsContractName(symbol.symbol) ? kPerpetualMarket : "SPOT");
  static_cast<void>(reader.Mandatory("symbolId"));
  const std::int64_t id = reader.Integer("symbolId").value_or(0);
  if (id < 1 || id > UINT32_MAX) {
    reader.Fail(ErrorKind::kInvalidParameter, "symbolId");
  }
  symbol.id = static_cast<std::uint32_t>(id);
  symbol.cluster = reader.Mandatory("cluster");
  return symbol;
}

}  // namespace

class Coordinator::Impl final : public HttpHandler {
 public:
  explicit Impl(const Dependencies& deps)
      : client_(deps.loop),
        keeper_(deps.store, deps.loop, deps.clock, [this] { OnMap(); }),
        records_(deps.loop, deps.store, [this] { survey_.Start([this] { OnSurveyed(); }); }),
        registry_(deps.loop, client_, deps.clock, [this] { OnReports(); }),
        survey_(deps.loop, client_, keeper_, registry_, records_),
        readers_(deps.loop, deps.clock, keeper_, registry_),
        calls_(deps.loop, client_, deps.clock, [this] { return state_; }, {}),
        report_calls_(
            deps.loop, client_, deps.clock, [this] { return state_; }, kReportLimits),
        operator_calls_(deps.clock, calls_, records_, deps.operator_key, deps.keys.hold()),
        witness_(deps.loop, deps.clock, operator_calls_),
        transfers_(deps.loop, deps.clock, operator_calls_, witness_),
        action_driver_(deps.loop, deps.clock, deps.store, keeper_, operator_calls_, witness_),
        terms_(deps.loop, operator_calls_, action_driver_),
        migrations_(deps.loop, operator_calls_, keeper_, terms_),
        actions_({.clock = deps.clock,
                  .keys = deps.keys,
                  .audit = deps.audit,
                  .loop = deps.loop,
                  .endpoint = kEndpoint,
                  .separates_duties = [this] { return SeparatesDuties(); }}),
        debtors_(deps.loop, operator_calls_, action_driver_),
        router_({.clock = deps.clock,
                 .keys = deps.keys,
                 .keeper = keeper_,
                 .calls = calls_,
                 .report_calls = report_calls_,
                 .actions = actions_,
                 .driver = action_driver_,
                 .client = client_,
                 .auth_service = deps.auth_service}),
        audit_(deps.audit),
        loop_(deps.loop),
        clock_(deps.clock),
        keys_(deps.keys) {
    loop_.Every(std::chrono::seconds(1), [this] {
      AllowAuditArchives();
      SeparatesDuties();
    });
  }

  Status Start() { return keeper_.Start(); }
  void Stop() {
    action_driver_.Stop();
    records_.Stop();
    keeper_.Stop();
  }
  void Begin(const PartitionCluster& own, const std::vector<PlacedSymbol>& symbols) {
    const auto begin = [own, symbols](PartitionMap& map) {
      if (map.epoch != 0) {
        return Status::Ok();
      }
      Status status = SetCluster(map, own);
      for (const PlacedSymbol& symbol : symbols) {
        status = status.ok() ? PlaceSymbol(map, symbol) : status;
      }
      return status;
    };
    keeper_.Apply(begin, [](const Result<std::uint64_t>&) {});
  }
  void Offer(const PartitionMap& map) { keeper_.Offer(map); }
  [[nodiscard]] Status Problem() const { return keeper_.Problem(); }
  [[nodiscard]] const ClusterWitness& witness() const { return witness_; }
  void AddMetrics(Metrics& metrics) const {
    metrics.AddGauge("lockstep_oldest_pending_action_seconds",
                     "Age of the oldest queued action that has not reached every cluster; 0: none",
                     {}, [this] { return action_driver_.OldestPendingSeconds(); });
    metrics.AddGauge("lockstep_unequal_terms",
                     "Fees, limits and freezes that differ between clusters until an operator acts",
                     {}, [this] { return static_cast<double>(terms_.differences()); });
    metrics.AddGauge("lockstep_map_differing_nodes",
                     "Nodes whose partition map has another epoch than this Coordinator's", {},
                     [this] { return static_cast<double>(survey_.differing_nodes()); });
  }
  MapReaders& readers() { return readers_; }

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    const std::string_view path = request.path();
    const HttpMethod method = request.method();
    if (method == HttpMethod::kGet && path == routes::kMap.path) {
      readers_.HandleMap(request, std::move(responder));
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/nodes") {
      readers_.HandleNodes(request, std::move(responder));
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/exchangeInfo") {
      responder->Send(
          {.status = kHttpOk, .body = JoinExchangeInfo(registry_.ExchangeInfo(), clock_.WallNs())});
    } else if (method == HttpMethod::kGet && path == routes::kMigrations.path) {
      responder->Send({.status = kHttpOk, .body = MigrationsJson()});
    } else if (path == routes::kSetCluster.path) {
      HandleCluster(request, responder);
    } else if (path == routes::kPlaceSymbol.path) {
      HandlePlacement(request, responder);
    } else if (path == "/coordinator/v1/owner") {
      HandleOwner(request, responder);
    } else if (path == routes::kBeginMigration.path) {
      HandleMigration(request, responder);
    } else if (path == routes::kSetCustodyCluster.path) {
      HandleCustodyCluster(request, responder);
    } else if (method == HttpMethod::kGet && path == routes::kQueuedActions.path) {
      router_.ShowActions(request, responder);
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/customer") {
      router_.ForwardToAuth(request, "/auth/v1/customer", responder);
    } else if (method == HttpMethod::kPost && (path == "/coordinator/v1/customer/reset" ||
                                               path == "/coordinator/v1/customer/lift-hold" ||
                                               path == "/coordinator/v1/customer/grant")) {
      router_.ForwardToAuth(request, std::string("/auth").append(path.substr(kOwnRoot.size())),
                            responder);
    } else if (path.starts_with(kOwnRoot)) {
      HandleAdmin(request, std::string("/admin").append(path.substr(kOwnRoot.size())), responder);
    } else {
      HandleAdmin(request, path, responder);
    }
  }

 private:
  void OnMap() {
    registry_.Follow(keeper_.map());
    readers_.OnMap(keeper_.map());
    records_.Follow(keeper_.map());
    OnReports();
    if (is_surveyed_) {
      Drive();
    }
  }

  void OnSurveyed() {
    is_surveyed_ = true;
    OnReports();
    Drive();
  }

  // Stays true, so that an operator cannot lift the rule by revoking the Coordinator's key.
  bool SeparatesDuties() {
    has_relayed_ = has_relayed_ || operator_calls_.HasRelayRole(keys_);
    return has_relayed_;
  }

  // Waits for the end of an upgrade, because earlier releases cannot open an archived log.
  void AllowAuditArchives() {
    const auto is_upgraded = [&latest = witness_.latest()](const PartitionCluster& cluster) {
      const auto facts = latest.find(cluster.name);
      return facts != latest.end() && facts->second->rules >= kRulesOfAuditArchives;
    };
    const auto& clusters = keeper_.map().clusters;
    if (!clusters.empty() && std::ranges::all_of(clusters, is_upgraded)) {
      audit_.ArchiveAt(AuditLog::kArchiveBytes);
    }
  }

  void Drive() {
    witness_.Follow(keeper_.map());
    transfers_.Follow(keeper_.map());
    terms_.Follow(keeper_.map());
    migrations_.Follow(keeper_.map());
    action_driver_.Follow(keeper_.map());
    debtors_.Follow(keeper_.map());
  }

  void OnReports() {
    state_ = std::make_shared<const PartitionState>(PartitionState::Parts{
        .map = keeper_.map(), .nodes = registry_.Reports().nodes, .info = {}});
    readers_.OnReports();
    for (const NodeReport& node : state_->parts().nodes) {
      if (node.role != ReportedRole::kUnreachable) {
        records_.Add(node.cluster);
      }
    }
  }

  [[nodiscard]] std::string MigrationsJson() const {
    return JsonObject([&](JsonWriter& json) {
      json.ObjectsField("moves", keeper_.map().migrations, [&](const ListedMigration& migration) {
        WriteMigration(json, migration);
        json.Field("waitsFor", migrations_.StallReason(migration.symbol));
      });
    });
  }

  void ShowAudit(const HttpRequest& request, const std::shared_ptr<HttpResponder>& responder) {
    const auto respond = [&](ParameterReader& reader) {
      const AuditRange range = ReadAuditRange(reader);
      reader.CheckAllRead();
      if (reader.failed()) {
        return AuditedActions::Reject(*responder, *reader.error());
      }
      ReadAuditLines(audit_, loop_, range, [responder](ApiResponse response) {
        responder->Send({.status = response.status, .body = std::move(response.body)});
      });
    };
    actions_.Show("SHOW_AUDIT", request, *responder, respond, kReadingRoles);
  }

  // ---- map changes ----
  // The relay credits whatever a cluster of the map says that it has sent, and customers' orders go
  // where the map points. So a change that replaces an entry can move value.

  void HandleCluster(const HttpRequest& request, const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() == HttpMethod::kPut) {
      actions_.Run(
          "SET_CLUSTER", MovesValue::kUncounted, request, responder,
          [this](ParameterReader& reader) {
            const PartitionCluster cluster = ReadCluster(reader);
            return CheckedChange(
                [this, cluster](const OnChecked& done) { survey_.AskNewNodes(cluster, done); },
                [cluster](PartitionMap& map) { return SetCluster(map, cluster); });
          });
    } else if (request.method() == HttpMethod::kDelete) {
      actions_.Run(
          "REMOVE_CLUSTER", MovesValue::kUncounted, request, responder,
          [this](ParameterReader& reader) {
            const std::string name(reader.Mandatory("cluster"));
            const auto remove = [name](PartitionMap& map) { return RemoveCluster(map, name); };
            return reader.Boolean("abandon").value_or(false)
                       ? ChangeTask(remove)
                       : CheckedChange(
                             [this, name](const OnChecked& done) { CheckEmpty(name, done); },
                             remove);
          });
    } else {
      AuditedActions::Reject(*responder, MakeRouteError("PUT, DELETE"));
    }
  }

  void CheckEmpty(const std::string& name, const OnChecked& done) {
    PartitionMap rest = keeper_.map();
    if (const Status possible = RemoveCluster(rest, name); !possible.ok()) {
      return done(possible);
    }
    ClusterRemoval removal{.cluster = name, .has_responded = records_.Find(name) != nullptr};
    for (const PartitionCluster& peer : rest.clusters) {
      if (operator_calls_.HasKey() && records_.Find(peer.name) != nullptr) {
        removal.peers.push_back(peer.name);
      }
    }
    CheckRemoval(operator_calls_, removal, done);
  }

  void HandlePlacement(const HttpRequest& request,
                       const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() == HttpMethod::kPut) {
      actions_.Run("PLACE_SYMBOL", MovesValue::kNever, request, responder,
                   [this](ParameterReader& reader) {
                     return ChangeTask([symbol = ReadPlacement(reader)](PartitionMap& map) {
                       return PlaceSymbol(map, symbol);
                     });
                   });
    } else if (request.method() == HttpMethod::kDelete) {
      actions_.Run("REMOVE_SYMBOL", MovesValue::kUncounted, request, responder,
                   [this](ParameterReader& reader) {
                     return ChangeTask([name = std::string(reader.Mandatory("symbol"))](
                                           PartitionMap& map) { return RemoveSymbol(map, name); });
                   });
    } else {
      AuditedActions::Reject(*responder, MakeRouteError("PUT, DELETE"));
    }
  }

  void HandleOwner(const HttpRequest& request, const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() != HttpMethod::kPut) {
      return AuditedActions::Reject(*responder, MakeRouteError("PUT"));
    }
    actions_.Run(
        "SET_OWNER", MovesValue::kUncounted, request, responder, [this](ParameterReader& reader) {
          const std::string symbol(reader.Mandatory("symbol"));
          const std::string cluster(reader.Mandatory("cluster"));
          const auto number = static_cast<std::uint64_t>(reader.MandatoryInteger("migration"));
          return ChangeTask(
              [=](PartitionMap& map) { return SetOwner(map, symbol, cluster, number); });
        });
  }

  void HandleCustodyCluster(const HttpRequest& request,
                            const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() != HttpMethod::kPut) {
      return AuditedActions::Reject(*responder, MakeRouteError("PUT"));
    }
    actions_.Run(
        "SET_CUSTODY_CLUSTER", MovesValue::kUncounted, request, responder,
        [this](ParameterReader& reader) {
          return ChangeTask([name = std::string(reader.Mandatory("cluster"))](PartitionMap& map) {
            return SetCustodyCluster(map, name);
          });
        });
  }

  void HandleMigration(const HttpRequest& request,
                       const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() == HttpMethod::kPost) {
      actions_.Run(
          "MOVE_SYMBOL", MovesValue::kNever, request, responder, [this](ParameterReader& reader) {
            return ChangeTask([symbol = std::string(reader.Mandatory("symbol")),
                               to = std::string(reader.Mandatory("to"))](PartitionMap& map) {
              return BeginMigration(map, symbol, to);
            });
          });
    } else if (request.method() == HttpMethod::kDelete) {
      actions_.Run("CALL_OFF_MOVE", MovesValue::kNever, request, responder,
                   [this](ParameterReader& reader) {
                     return ChangeTask(
                         [symbol = std::string(reader.Mandatory("symbol"))](PartitionMap& map) {
                           return AbortMigration(map, symbol, "cancelled by an operator");
                         });
                   });
    } else {
      AuditedActions::Reject(*responder, MakeRouteError("POST, DELETE"));
    }
  }

  Task ChangeTask(MapKeeper::Change change) {
    return AfterSurvey([this, change = std::move(change)](const Finish& finish) {
      keeper_.Apply(change, [finish](const Result<std::uint64_t>& epoch) {
        finish(epoch ? Result<std::string>(EpochMember(*epoch)) : std::unexpected(epoch.error()));
      });
    });
  }

  Task CheckedChange(const std::function<void(const OnChecked&)>& check, MapKeeper::Change change) {
    return AfterSurvey([check, task = ChangeTask(std::move(change))](const Finish& finish) {
      check([task, finish](const Status& status) {
        status.ok() ? task(finish) : finish(std::unexpected(status));
      });
    });
  }

  // A change to a restored map would hide the newer map that the nodes have.
  Task AfterSurvey(const Task& task) {
    return [this, task](const Finish& finish) {
      if (is_surveyed_ || !keeper_.Problem().ok()) {
        return task(finish);
      }
      loop_.After(kSurveyPoll, [this, task, finish] { AfterSurvey(task)(finish); });
    };
  }

  // ---- the clusters' admin API ----

  // `path` is the same request's path on a node.
  void HandleAdmin(const HttpRequest& request, std::string_view path,
                   const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() == HttpMethod::kGet && path == kNodeAudit) {
      ShowAudit(request, responder);
    } else if (request.method() == HttpMethod::kGet && path == kNodeOperator) {
      router_.ShowOperator(request, *responder);
    } else if (request.method() == HttpMethod::kPost && path == kNodeMarkets) {
      actions_.Run("LIST_SYMBOL", MovesValue::kNever, request, responder,
                   [&](ParameterReader& reader) {
                     const PlacedSymbol symbol = ReadPlacement(reader);
                     reader.IgnoreOthers();
                     return AfterSurvey(ListingTask(symbol, ToNodeRequest(request, path)));
                   });
    } else {
      router_.Handle(request, path, responder);
    }
  }

  // Creates the market first, then adds it to the map; until then no node accepts orders for it. If
  // this is interrupted, the operator repeats the request or places the symbol separately.
  Task ListingTask(const PlacedSymbol& symbol, std::shared_ptr<const RelayedRequest> relayed) {
    return [this, symbol, relayed = std::move(relayed)](const Finish& finish) {
      PartitionMap trial = keeper_.map();
      if (Status possible = PlaceSymbol(trial, symbol); !possible.ok()) {
        return finish(std::unexpected(possible));
      }
      calls_.Send(
          symbol.cluster, ClusterCalls::Recipient::kLeader, relayed,
          [this, symbol, finish](const HttpResult& response) {
            if (response.status != kHttpOk) {
              return finish(Error(
                  response.status < 500 ? StatusCode::kInvalidArgument : StatusCode::kUnavailable,
                  "cluster " + symbol.cluster + ": " + response.body));
            }
            ChangeTask([symbol](PartitionMap& map) { return PlaceSymbol(map, symbol); })(finish);
          });
    };
  }

  HttpClient client_;
  MapKeeper keeper_;
  ClusterRecords records_;
  NodeRegistry registry_;
  MapSurvey survey_;
  MapReaders readers_;
  std::shared_ptr<const PartitionState> state_;
  ClusterCalls calls_;
  ClusterCalls report_calls_;
  OperatorCalls operator_calls_;
  ClusterWitness witness_;
  TransferDriver transfers_;
  ActionDriver action_driver_;
  TermsDriver terms_;
  MigrationDriver migrations_;
  AuditedActions actions_;
  DebtorWatch debtors_;
  AdminRouter router_;
  AuditLog& audit_;
  IoThread& loop_;
  const Clock& clock_;
  const KeyStore& keys_;
  bool has_relayed_ = false;  // the key has had RELAY
  bool is_surveyed_ = false;  // the nodes have been asked for their maps once
};

Coordinator::Coordinator(const Dependencies& deps) : impl_(std::make_unique<Impl>(deps)) {}

Coordinator::~Coordinator() = default;

Status Coordinator::Start() { return impl_->Start(); }
void Coordinator::Stop() { impl_->Stop(); }
void Coordinator::Begin(const PartitionCluster& own, const std::vector<PlacedSymbol>& symbols) {
  impl_->Begin(own, symbols);
}
void Coordinator::Offer(const PartitionMap& map) { impl_->Offer(map); }
Status Coordinator::Problem() const { return impl_->Problem(); }
bool Coordinator::MayLackRevocations() const { return impl_->witness().MayLackRevocations(); }
void Coordinator::AddMetrics(Metrics& metrics) const { impl_->AddMetrics(metrics); }
HttpHandler& Coordinator::admin() { return *impl_; }

std::vector<WebRoute> Coordinator::Routes() {
  // Always serve, because nodes request the map during startup.
  return {{.path = "/coordinator", .http = impl_.get(), .always_serves = true},
          {.path = "/coordinator/v1/map/stream", .websocket = &impl_->readers()}};
}

}  // namespace lockstep
