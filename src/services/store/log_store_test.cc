// What the log adds to the contract of record_store_test.cc: pieces, capacity, replays and snapshots.
#include "services/store/log_store.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/status.h"
#include "engine/matching_engine.h"
#include "engine/state/record_batch.h"
#include "engine/state/record_table.h"
#include "lockstep_sbe/TimelineStepKind.h"
#include "protocol/timeline/timeline.h"
#include "services/store/record_messages.h"
#include "services/store/record_node_for_test.h"
#include "services/store/record_store.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep {
namespace {

std::vector<RecordWrite> WriteOfSize(const std::string& name, std::size_t bytes,
                                     RecordPriority priority = RecordPriority::kChange) {
  std::vector<std::byte> value(bytes);
  for (std::size_t i = 0; i < bytes; ++i) {
    value[i] = static_cast<std::byte>(i % 251);
  }
  return {{.name = name, .value = value, .priority = priority}};
}

std::vector<RecordWrite> DeletionOf(RecordStore& store, const std::string& name) {
  return {{.name = name, .expected_version = store.Read(name).value()->version}};
}

TEST(LogStoreTest, ALargeValueArrivesWholeAlthoughTheLogLosesAPiece) {
  RecordNode node;
  const auto store = node.Open();
  const auto writes = WriteOfSize("map", 2 * kUploadBytes + 1);
  node.commands_until_loss = 200;
  ASSERT_TRUE(store->Commit(writes).ok());
  EXPECT_EQ(store->Read("map").value()->value, writes[0].value);
  EXPECT_EQ(store->Read("map").value()->value, writes[0].value) << "from the client's copy";
  EXPECT_EQ(node.Open(RecordService::kCoordinator)->Read("map").value(), std::nullopt);
  ASSERT_TRUE(node.Open()->Commit(DeletionOf(*store, "map")).ok());
  EXPECT_EQ(store->Read("map").value(), std::nullopt);
}

TEST(LogStoreTest, AFullStoreTakesRevocationsAndDeletions) {
  using enum RecordPriority;
  RecordNode node(1);
  const auto store = node.Open();
  const auto fill = [&](const char* name, std::size_t kib) {
    return node.engine.OpenRecords()
        .Of(RecordService::kAuth)
        .Commit(EncodeBatch(WriteOfSize(name, kib << 10U)), kib, 1, 0);
  };
  ASSERT_EQ(fill("most", 768), BatchOutcome::kCommitted);
  EXPECT_EQ(store->Commit(WriteOfSize("user", 10, kAddition)).code(), StatusCode::kInvalidArgument);
  EXPECT_TRUE(store->Commit(WriteOfSize("login", 10)).ok());
  ASSERT_EQ(fill("rest", 255), BatchOutcome::kCommitted);
  EXPECT_EQ(store->Commit(WriteOfSize("more", 2'000)).code(), StatusCode::kInvalidArgument);
  EXPECT_TRUE(store->Commit(WriteOfSize("revoked", 2'000, kRevocation)).ok());
  EXPECT_TRUE(store->Commit(DeletionOf(*store, "login")).ok());
}

TEST(LogStoreTest, AReadFailsIfRevocationsWereLostSinceTheLastCall) {
  RecordNode node;
  const auto store = node.Open();
  EXPECT_FALSE(store->MayLackRevocations().value());
  node.Step({.kind = sbe::TimelineStepKind::RUN,
             .number = 1,
             .options = kTimelineCoordinator | kTimelineRevocations});
  EXPECT_FALSE(store->Read("user").has_value());
  EXPECT_TRUE(store->MayLackRevocations().value());
  EXPECT_TRUE(store->Read("user").has_value()) << "the repair needs the store";
  EXPECT_FALSE(node.Open(RecordService::kCoordinator)->MayLackRevocations().value());
}

TEST(LogStoreTest, ARepeatedOrForeignRequestChangesNothing) {
  RecordNode node;
  const MasterKey secret = RecordNode::Secret();
  const std::string batch = EncodeBatch(WriteOfSize("key", 10));
  RecordRequest request{.kind = RecordRequest::Kind::kCommit,
                        .point = {.commit = 7},
                        .count = static_cast<std::uint32_t>(batch.size()),
                        .bytes = batch};
  const auto send = [&](RecordNode& to) {
    return UnsealRecordResponse(secret, request, to.Send(SealRecordRequest(secret, request)).body)
        .value();
  };
  EXPECT_EQ(node.Send(SealRecordRequest(MasterKey::Random().value(), request)).status, 403U);
  request.ticket = send(node).ticket - 6'000;
  EXPECT_EQ(send(node).kind, RecordResponse::Kind::kRepeat) << "an old ticket";
  EXPECT_EQ(node.engine.records(), nullptr);
  request.ticket = send(node).ticket;
  ASSERT_EQ(send(node).outcome, BatchOutcome::kCommitted);
  const auto store = node.Open();
  ASSERT_TRUE(store->Commit(DeletionOf(*store, "key")).ok());
  EXPECT_EQ(send(node).outcome, BatchOutcome::kCommitted);
  EXPECT_EQ(store->Read("key").value(), std::nullopt);
  RecordNode restarted;
  EXPECT_EQ(send(restarted).kind, RecordResponse::Kind::kRepeat);
}

TEST(LogStoreTest, ACommitForOneServerConflictsOnAnother) {
  RecordNode lost;
  RecordNode promoted;
  auto writes = WriteOfSize("next-account", 10);
  writes[0].server = lost.Open()->Server().value();
  EXPECT_EQ(promoted.Open()->Commit(writes).code(), StatusCode::kAlreadyExists);
  EXPECT_EQ(promoted.Open()->Read("next-account").value(), std::nullopt);
  EXPECT_TRUE(lost.Open()->Commit(writes).ok());
}

TEST(LogStoreTest, ASnapshotBetweenTwoPiecesContinuesTheBatch) {
  RecordNode node;
  ASSERT_TRUE(node.Open()->Commit(WriteOfSize("first", 10)).ok());
  const RecordBatch batch{
      .commit = 7, .capacity_mib = 1, .bytes = EncodeBatch(WriteOfSize("second", 400))};
  const std::uint64_t before = node.engine.Digest();
  node.engine.OpenRecords().Apply(EncodePiece(batch, 0), 0);
  EXPECT_NE(node.engine.Digest(), before);
  testing_support::MemorySnapshot snapshot;
  ASSERT_TRUE(node.engine.WriteSnapshot(snapshot));
  RecordNode loaded;
  ASSERT_TRUE(loaded.engine.LoadSnapshot(snapshot).ok());
  for (MatchingEngine* const engine : {&node.engine, &loaded.engine}) {
    engine->OpenRecords().Apply(EncodePiece(batch, kRecordPieceBytes), 0);
  }
  EXPECT_EQ(loaded.engine.Digest(), node.engine.Digest());
  EXPECT_EQ(loaded.Open()->List("", "", 10)->size(), 2U);
}

TEST(LogStoreTest, ATableRefusesMalformedBatches) {
  RecordTable table;
  const std::string batch = EncodeBatch(WriteOfSize("key", 10));
  for (std::size_t size = 0; size < batch.size(); ++size) {
    EXPECT_EQ(table.Commit(batch.substr(0, size), size, 1, 0), BatchOutcome::kMalformed) << size;
  }
  EXPECT_EQ(table.Commit(batch + batch.substr(1), 100, 1, 0), BatchOutcome::kMalformed);
  EXPECT_EQ(table.Last(), StorePoint());
}

TEST(LogStoreTest, ATableForgetsOnlyItsOldestPoints) {
  RecordTable table;
  const std::string batch = EncodeBatch(std::vector<RecordWrite>{{.name = "absent"}});
  for (std::uint64_t commit = 1; commit <= RecordTable::kKeptPoints + 2; ++commit) {
    table.Commit(batch, commit, 1, 0);
  }
  testing_support::MemorySnapshot snapshot;
  ASSERT_TRUE(table.Write(snapshot));
  RecordTable loaded;
  ASSERT_TRUE(loaded.Read(snapshot).ok());
  EXPECT_EQ(loaded.Digest(), table.Digest());
  for (const RecordTable* const one : {&table, &loaded}) {
    EXPECT_TRUE(one->HasForgotten(2) && !one->WasAt({2, 2}));
    EXPECT_TRUE(!one->HasForgotten(3) && one->WasAt({3, 3}) && one->WasAt(table.Last()));
  }
}

}  // namespace
}  // namespace lockstep
