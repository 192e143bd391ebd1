#include "client/routing/partition_map.h"

#include <gtest/gtest.h>

namespace lockstep {
namespace {

PartitionNode Node(std::int32_t id, const std::string& port) {
  return {.node = id,
          .rest = "http://127.0.0.1:" + port,
          .web_socket = "ws://127.0.0.1:" + port,
          .sbe = "127.0.0.1:9001"};
}

PartitionMap TwoClusters() {
  return {.epoch = 7,
          .clusters = {{.name = "A", .nodes = {Node(0, "8080"), Node(1, "8090")}},
                       {.name = "B", .nodes = {Node(0, "8100")}}},
          .symbols = {{.symbol = "BTCUSDT", .market = "SPOT", .id = 1, .cluster = "A"},
                      {.symbol = "ETHUSDT", .market = "SPOT", .id = 2, .cluster = "B"}}};
}

TEST(PartitionMap, RoundTripsThroughJson) {
  const auto read = ParsePartitionMap(ToJson(TwoClusters()));
  ASSERT_TRUE(read) << read.error().message();
  EXPECT_EQ(*read, TwoClusters());
  EXPECT_EQ(read->FindSymbol("ETHUSDT")->cluster, "B");
  EXPECT_EQ(read->FindSymbol("XRPUSDT"), nullptr);
  const auto nodes = ParsePartitionNodes(ToJson(TwoClusters().clusters[0].nodes));
  ASSERT_TRUE(nodes);
  EXPECT_EQ(*nodes, TwoClusters().clusters[0].nodes);
}

TEST(PartitionMap, ValidationReportsTheError) {
  EXPECT_EQ(ValidationError(TwoClusters()), "");
  const auto after = [](auto change) {
    PartitionMap map = TwoClusters();
    change(map);
    return ValidationError(map);
  };
  EXPECT_EQ(after([](PartitionMap& map) { map.symbols[1].cluster = "C"; }),
            "symbol ETHUSDT: there is no cluster C");
  EXPECT_EQ(after([](PartitionMap& map) { map.symbols[1].symbol = "BTCUSDT"; }),
            "symbol BTCUSDT appears twice");
  EXPECT_EQ(after([](PartitionMap& map) { map.symbols[1].id = 1; }),
            "symbolId 1 of ETHUSDT must be above 0 and not used by another symbol");
  EXPECT_EQ(after([](PartitionMap& map) { map.clusters[1].name = "A"; }),
            "cluster A appears twice");
  EXPECT_EQ(after([](PartitionMap& map) { map.clusters[0].nodes[1].node = 0; }),
            "cluster A: node 0: node ids must be unique and at least 0");
  for (const char* url : {"127.0.0.1:80", "http://a", "http://a:0", "http://a:80/", "http://a b:80",
                          "http://a\r\n:80", "ftp://a:80", "http://:80"}) {
    EXPECT_EQ(after([url](PartitionMap& map) { map.clusters[1].nodes[0].rest = url; }),
              "cluster B: node 0: rest must be http://host:port")
        << url;
  }
  EXPECT_EQ(after([](PartitionMap& map) { map.clusters[1].nodes[0].rest = "https://[::1]:80"; }),
            "");
  EXPECT_EQ(after([](PartitionMap& map) { map.clusters[1].nodes[0].sbe = "tls://a:9001"; }), "");
  EXPECT_EQ(after([](PartitionMap& map) { map.clusters[1].nodes[0].sbe = "http://a:9001"; }),
            "cluster B: node 0: sbe must be host:port or tls://host:port");
}

TEST(PartitionMap, ParseErrorNamesTheMissingField) {
  EXPECT_EQ(ParsePartitionMap("[]").error().message(), "the partition map is not a JSON object");
  EXPECT_EQ(ParsePartitionMap(R"({"epoch":1,"clusters":[{"cluster":"A"}],"symbols":[]})")
                .error()
                .message(),
            "the partition map has no valid clusters.nodes");
}

TEST(PartitionMap, RejectsAnUnknownMigrationPhase) {
  const auto map =
      ParsePartitionMap(R"({"epoch":1,"clusters":[],"symbols":[],"moves":[{"phase":"LOST"}]})");
  ASSERT_FALSE(map);
  EXPECT_EQ(map.error().message(), "the partition map has no valid moves.phase");
}

TEST(NodeReports, RoundTripThroughJson) {
  const NodeReports reports{.version = 1,
                            .epoch = 2,
                            .exchange_info_version = 3,
                            .nodes = {{.cluster = "A",
                                       .node = 2,
                                       .role = ReportedRole::kLeader,
                                       .term = 4,
                                       .applied_position = 128,
                                       .age_ms = 20}}};
  const auto read = ParseNodeReports(ToJson(reports));
  ASSERT_TRUE(read) << read.error().message();
  EXPECT_EQ(read->version, 1U);
  EXPECT_EQ(read->epoch, 2U);
  EXPECT_EQ(read->exchange_info_version, 3U);
  EXPECT_EQ(read->nodes, reports.nodes);
}

}  // namespace
}  // namespace lockstep
