// The JSON form of the event stream: one object on each line.
#pragma once

#include <string>

#include "lockstep/events.h"

namespace lockstep {

void AppendEventLine(const sdk::events::Event& event, std::string& lines);

}  // namespace lockstep
