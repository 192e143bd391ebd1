// Request weights that depend on parameters, as Binance publishes them, and each request's lane.
#pragma once

#include <cstdint>

#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "gateway/shares/demand.h"

namespace lockstep {

[[nodiscard]] std::uint32_t RequestWeight(const Endpoint& endpoint, Parameters& parameters);
[[nodiscard]] Lane LaneOfRequest(const Endpoint& endpoint, const Parameters& parameters);

}  // namespace lockstep
