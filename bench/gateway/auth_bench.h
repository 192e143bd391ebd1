// `lockstep bench auth`: the cost of verifying a signed request with HMAC and with Ed25519,
// compared with the bare libraries, and the cost of a lookup among millions of keys.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddAuthBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
