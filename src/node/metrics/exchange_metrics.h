// The metrics of a running exchange on /metrics, and their sources.
#pragma once

#include <vector>

#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "gateway/gateway_counters.h"
#include "history/history_recorder.h"
#include "market_data/events_router.h"
#include "net/web/metrics.h"
#include "sequencer/batcher.h"
#include "sequencer/journal/journal_sequencer.h"
#include "sequencer/snapshot_counters.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

// All of these must outlive the last scrape of the metrics.
struct MetricSources {
  const Clock& clock;
  const IngressRing& commands;
  const std::vector<EventRing::Reader*>& gateway_readers;
  const Sequencer& sequencer;
  const Batcher& batcher;
  const StateMachineDriver& driver;
  const SnapshotCounters& snapshots;
  const EventsRouter& router;
  const HistoryRecorder& history;
  const GatewayCounters& gateway;
};

void AddExchangeMetrics(Metrics& metrics, const MetricSources& sources);
void AddJournalMetrics(Metrics& metrics, const JournalSequencer& journal);

}  // namespace lockstep
