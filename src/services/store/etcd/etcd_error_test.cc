// Covers errors that etcd 3.4 returns only under overload or during a leader change.
#include "services/store/etcd/etcd_error.h"

#include <gtest/gtest.h>

namespace lockstep {
namespace {

TEST(EtcdErrorTest, DistinguishesTransientFromPermanentErrors) {
  constexpr unsigned kHttp = 500;
  constexpr auto kTransient = EtcdErrorKind::kTransient;
  constexpr auto kPermanent = EtcdErrorKind::kPermanent;
  EXPECT_EQ(ClassifyError({1, "grpc: the client connection is closing"}, 408), kTransient);
  EXPECT_EQ(ClassifyError({2, "raft proposal dropped"}, kHttp), kTransient);
  EXPECT_EQ(ClassifyError({2, "etcdserver: too many requests"}, kHttp), kTransient);
  EXPECT_EQ(ClassifyError({8, "etcdserver: too many requests"}, 429), kTransient);
  EXPECT_EQ(ClassifyError({8, "etcdserver: mvcc: database space exceeded"}, 429), kPermanent);
  EXPECT_EQ(ClassifyError({14, "etcdserver: leader changed"}, 503), kTransient);
  EXPECT_EQ(ClassifyError({9, "etcdserver: not leader"}, 412), kTransient);
  EXPECT_EQ(ClassifyError({3, "etcdserver: user name is empty"}, 400), kPermanent);
  EXPECT_EQ(ClassifyError({7, "etcdserver: permission denied"}, 403), kPermanent);
  EXPECT_EQ(ClassifyError({5, "etcdserver: requested lease not found"}, 404),
            EtcdErrorKind::kMissing);
  EXPECT_EQ(ClassifyError({0, "<html>no server is available</html>"}, 503), kTransient);
  EXPECT_EQ(ClassifyError({0, "404 page not found"}, 404), kPermanent);
}

}  // namespace
}  // namespace lockstep
