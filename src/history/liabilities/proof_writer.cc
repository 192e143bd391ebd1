// Builds and publishes a proof file.
#include <fcntl.h>
#include <openssl/rand.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/assert.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"
#include "history/liabilities/proof_file.h"
#include "history/liabilities/proof_layout.h"
#include "history/liabilities/sum_tree.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

template <class Record>
void AppendRecords(std::string& file, const std::vector<Record>& records) {
  file.append(reinterpret_cast<const char*>(records.data()), records.size() * sizeof(Record));
}

template <class Record>
Status FillRandomly(std::vector<Record>& records) {
  auto* const bytes = reinterpret_cast<unsigned char*>(records.data());
  return records.empty() || RAND_bytes_ex(nullptr, bytes, records.size() * sizeof(Record), 0) == 1
             ? Status::Ok()
             : Status(StatusCode::kIoError, "the system provides no random numbers");
}

// A uniformly random order of 0 to count - 1 (Fisher-Yates).
Result<std::vector<std::uint32_t>> ShuffledPlaces(std::uint32_t count) {
  std::vector<std::uint64_t> draws(count);
  LOCKSTEP_RETURN_IF_ERROR(FillRandomly(draws));
  std::vector<std::uint32_t> places(count);
  for (std::uint32_t i = 0; i < count; ++i) {
    const std::size_t other = draws[i] % (i + 1);
    places[i] = places[other];
    places[other] = i;
  }
  return places;
}

Result<ProofTree> AppendTree(const AssetLiabilities& owed, std::string& file) {
  ProofTree tree{.offset = file.size(),
                 .leaves = static_cast<std::uint32_t>(owed.accounts.size()),
                 .scale = owed.scale};
  LOCKSTEP_ASSERT(owed.asset.size() <= tree.name.size());
  std::ranges::copy(owed.asset, tree.name.begin());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto places, ShuffledPlaces(tree.leaves));
  std::vector<SumLeaf> leaves(tree.leaves);
  LOCKSTEP_RETURN_IF_ERROR(FillRandomly(leaves));  // the salts
  for (std::size_t i = 0; i < leaves.size(); ++i) {
    SumLeaf& leaf = leaves[places[i]];
    leaf.account = owed.accounts[i].account;
    leaf.amount = owed.accounts[i].amount;
  }
  AppendRecords(file, leaves);
  AppendRecords(file, places);
  std::vector<SumNode> nodes = HashLeaves(leaves);
  for (unsigned level = 0; nodes.size() > 1; ++level) {
    if (level >= kFirstStoredLevel) {
      AppendRecords(file, nodes);
    }
    nodes = ParentsOf(nodes);
  }
  tree.top = nodes.empty() ? SumNode{} : nodes.front();
  return tree;
}

Status StageProof(const LiabilityProof& proof, const std::string& directory,
                  const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_EXCL));
  // The node must be able to read a file that root has published.
  struct stat owner{};
  if (geteuid() == 0 && (stat(directory.c_str(), &owner) != 0 ||
                         fchown(file.get(), owner.st_uid, owner.st_gid) != 0)) {
    return IoError(path, "fchown", errno);
  }
  // Small synced pieces keep the node's commits on the same disk from waiting long.
  constexpr std::size_t kPieceBytes = std::size_t{1} << 20U;
  for (std::size_t at = 0; at < proof.file.size(); at += kPieceBytes) {
    const auto piece = AsBytes(std::string_view(proof.file).substr(at, kPieceBytes));
    LOCKSTEP_RETURN_IF_ERROR(WriteAt(file.get(), path, piece, static_cast<std::int64_t>(at)));
    LOCKSTEP_RETURN_IF_ERROR(SyncData(file.get(), path));
  }
  return Status::Ok();
}

}  // namespace

Result<LiabilityProof> BuildProof(std::span<const AssetLiabilities> assets, std::int64_t time_ms) {
  LiabilityProof proof;
  proof.file.resize(sizeof(ProofHeader) + assets.size() * sizeof(ProofTree));
  std::vector<ProofTree> trees;
  for (const AssetLiabilities& owed : assets) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto tree, AppendTree(owed, proof.file));
    trees.push_back(tree);
    proof.roots.push_back(tree.Root(time_ms));
  }
  ProofHeader header{.time_ms = time_ms,
                     .file_bytes = proof.file.size(),
                     .trees = static_cast<std::uint32_t>(trees.size())};
  header.crc32c = header.Checksum(trees);
  std::string front(reinterpret_cast<const char*>(&header), sizeof(header));
  AppendRecords(front, trees);
  std::ranges::copy(front, proof.file.begin());
  proof.public_json = JsonObject([&](JsonWriter& json) {
    json.Field("time", time_ms);
    json.ObjectsField("assets", trees,
                      [&](const ProofTree& tree) { tree.WritePublicFields(json, time_ms); });
  });
  return proof;
}

Status PublishProof(const LiabilityProof& proof, std::span<const std::string> directories) {
  const std::string name = std::string("/") + kProofFileName;
  const std::string staged = name + "." + std::to_string(getpid()) + ".tmp";
  const auto publish = [&]() -> Status {
    for (const std::string& directory : directories) {
      LOCKSTEP_RETURN_IF_ERROR(StageProof(proof, directory, directory + staged));
    }
    for (const std::string& directory : directories) {
      LOCKSTEP_RETURN_IF_ERROR(RenameFile(directory + staged, directory + name));
      LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(directory));
    }
    return Status::Ok();
  };
  Status status = publish();
  if (!status.ok()) {
    for (const std::string& directory : directories) {
      [[maybe_unused]] const Status ignored = RemoveFile(directory + staged);
    }
  }
  return status;
}

}  // namespace lockstep
