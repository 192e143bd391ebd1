// Request weights that depend on parameters, as Binance publishes them.
#pragma once

#include <cstdint>

#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"

namespace lockstep {

[[nodiscard]] std::uint32_t RequestWeight(const Endpoint& endpoint, Parameters& parameters);

}  // namespace lockstep
