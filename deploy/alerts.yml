# Alerts for Prometheus. Each has a summary, a runbook (what to do first) and the section of the documentation that says more.
#
# severity   page: the market stands still, or the next failure stops it. Wake somebody.
#            ticket: somebody looks at it on the same day.
#
# Nodes of one cluster need the same label `cluster`, see prometheus.yml. Rules about disks need prometheus-node-exporter.
groups:
  - name: lockstep-market
    rules:
      - alert: LockstepMarketStopped
        expr: max by (cluster) (lockstep_cluster_takes_commands) == 0 or sum by (cluster) (up{job="lockstep"}) == 0
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "No node of cluster {{ $labels.cluster }} takes orders."
          runbook: "Start the nodes that are down: orders are taken again as soon as a majority runs. If all run, `lockstep cluster status` and stderr say what they wait for."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepDown
        expr: up{job=~"lockstep.*"} == 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer on /metrics."
          runbook: "Look at its unit and at the end of its stderr, which names the reason. Start it again: it takes what it lacks from the others."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepRestarts
        expr: changes(lockstep_start_time_seconds[15m]) >= 3
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has started {{ $value }} times in 15 minutes."
          runbook: "Its stderr says before each end why. If it names an entry that has stopped it twice, that entry stops every node: follow the linked section."
          docs: docs/operations.md#an-entry-that-stops-every-node
      - alert: LockstepElections
        expr: max by (cluster) (changes(lockstep_cluster_term[15m])) > 3
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} has changed its leader {{ $value }} times in 15 minutes; each time, orders wait for some tenths of a second."
          runbook: "Look for a leader whose threads stand still (other work on the machine, no right to raise priorities), a lossy network or a slow disk."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepCutOff
        expr: lockstep_cluster_leader == -1 and on (cluster) max by (cluster) (lockstep_cluster_takes_commands) == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} knows no leader, but its cluster has one."
          runbook: "Check the network between the members: their six UDP ports, the firewall and the `rest` addresses. stderr says what the node waits for."
          docs: docs/operations.md#ports-of-the-members
      - alert: LockstepNodeBehind
        expr: max by (cluster) (lockstep_log_committed_position) - on (cluster) group_right lockstep_log_applied_position > 67108864
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanize1024 }}B of the log behind its cluster."
          runbook: "If it has just started, wait. Otherwise its disk or processor is too slow for the load, or other work runs there."
          docs: docs/operations.md#watch
      - alert: LockstepEngineBehind
        expr: lockstep_log_committed_position - lockstep_log_applied_position > 8388608
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "Committed entries wait for the engine of {{ $labels.instance }}: half of the journal's memory is in use."
          runbook: "The engine's core is overloaded: stop other work on this machine, or give the engine a core of its own."
          docs: docs/operations.md#cores
      - alert: LockstepReaderBehind
        expr: lockstep_event_ring_lag_bytes > 33554432
        for: 2s
        labels: {severity: page}
        annotations:
          summary: "The reader {{ $labels.reader }} of {{ $labels.instance }} is behind by half of the event ring; a full ring blocks the engine and then stops the process."
          runbook: "Stop other work on this machine. If this happens at each peak, the machine needs more cores; a larger `[rings] events_mib` helps over short peaks."
          docs: docs/operations.md#cores
      - alert: LockstepBackPressure
        expr: rate(lockstep_gateway_back_pressured_total[1m]) + rate(lockstep_binance_back_pressured_total[1m]) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | humanize }} requests a second: more arrive than its disk or engine can handle."
          runbook: "If the leader's disk is slow, let it step down. Otherwise move symbols to another cluster, or lower `[limits]`."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepOrdersSlow
        expr: histogram_quantile(0.99, sum by (cluster, instance, le) (rate(lockstep_order_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "One order in a hundred takes {{ $value | humanizeDuration }} or longer inside {{ $labels.instance }}."
          runbook: "Look at `Stages of an order` in the dashboard. If `matched` is slow, it is the disk or the network between the members: let the leader step down. Otherwise the processors are busy: stop other work there."
          docs: docs/operations.md#stages-of-an-order
      - alert: LockstepSlowConsumers
        expr: rate(lockstep_gateway_slow_consumers_total[5m]) + rate(lockstep_web_slow_consumers_total[5m]) > 0.1
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} ends {{ $value | humanize }} sessions a second because their clients read too slowly."
          runbook: "If many clients are affected, look at this machine's network. If it is one, ask its owner to subscribe to less."
          docs: docs/api.md#market-streams
      - alert: LockstepSnapshotPause
        expr: lockstep_snapshot_pause_max_seconds > 0.05 and changes(lockstep_snapshot_pause_max_seconds[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Starting a snapshot stopped the engine of {{ $labels.instance }} for {{ $value | humanizeDuration }}."
          runbook: "The pause grows with the memory in use. Check that the machine has free memory and idle cores."
          docs: docs/capacity.md#memory
      - alert: LockstepNoSnapshots
        expr: increase(lockstep_snapshots_total[1h]) == 0 and increase(lockstep_log_applied_position[1h]) > 0 and lockstep_uptime_seconds > 3600
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has started no snapshot for an hour: its log is not trimmed, and a restart takes longer each minute."
          runbook: "stderr says why a snapshot failed. Free space on its disk, then run `lockstep cluster snapshot`."
          docs: docs/operations.md#the-log-on-disk

  - name: lockstep-disks
    rules:
      - alert: LockstepStorageFailed
        expr: lockstep_log_storage_failed == 1
        labels: {severity: page}
        annotations:
          summary: "The log of {{ $labels.instance }} accepts no more commands; no acknowledged order is lost."
          runbook: "/healthz names the failed call and the file. If the disk is full, make space: commands are then accepted again. If it is damaged, repair it and restart."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepDiskFull
        expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.05 and node_filesystem_readonly == 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} has only {{ $value | humanizePercentage }} of its space left. A node whose disk is full ends."
          runbook: "Make space: remove `DATA/evidence` and old backups. `lockstep cluster purge` removes log that no node needs."
          docs: docs/operations.md#the-log-on-disk
      - alert: LockstepDiskFills
        expr: predict_linear(node_filesystem_avail_bytes[30m], 4 * 3600) < 0 and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.5 and node_filesystem_readonly == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} is full within four hours if it goes on filling as in the last half hour."
          runbook: "If a member of the cluster is away, the others keep the log for it: bring it back. Otherwise make space, or enlarge the disk."
          docs: docs/operations.md#the-log-on-disk
      - alert: LockstepDiskSlow
        expr: rate(lockstep_log_sync_seconds_sum[5m]) / rate(lockstep_log_sync_seconds_count[5m]) > 0.02 or rate(node_disk_write_time_seconds_total[5m]) / rate(node_disk_writes_completed_total[5m]) > 0.05
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A write to the disk {{ $labels.device }} of {{ $labels.instance }} takes {{ $value | humanizeDuration }}."
          runbook: "If this node leads, let it step down: a slow follower holds up nobody. Then look for other work on the disk, and replace it if there is none."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepAuditProblem
        expr: lockstep_audit_problem == 1
        labels: {severity: page}
        annotations:
          summary: "The audit log of {{ $labels.instance }} cannot be written: operators' commands are refused, including kill switches."
          runbook: "Free space on its disk, or repair it: the log continues with the next command."
          docs: docs/admin.md#the-audit-log
      - alert: LockstepHistoryProblem
        expr: lockstep_history_problem == 1
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "History is not stored on {{ $labels.instance }}: queries for orders and trades are refused, and the log is not trimmed."
          runbook: "Repair its disk: history then continues by itself. If stderr says 'recording stops', also restart the node: the log then provides the missing part."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepHistoryIncomplete
        expr: lockstep_history_incomplete == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The history of {{ $labels.instance }} lacks orders and trades."
          runbook: "`lockstep cluster verify` names the positions. Reseed the node from a member that has them. If none has, they are only in a backup."
          docs: docs/healing.md#when-an-operator-is-needed
      - alert: LockstepLogInDoubt
        expr: lockstep_cluster_log_in_doubt == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} may have forgotten entries, and has not been brought up to date for five minutes."
          runbook: "`lockstep cluster status` names the member that it waits for: start that one. If it is permanently lost, see `lockstep cluster recover`."
          docs: docs/recovery.md#what-happens
      - alert: LockstepHealing
        expr: lockstep_healing == 1
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has been replacing its data by another node's for ten minutes: one more failure may stop the market."
          runbook: "Its /healthz says what it is waiting for."
          docs: docs/healing.md#what-happens
      - alert: LockstepHealed
        expr: increase(lockstep_heals_total[1d]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} had wrong or old data and has copied another node's."
          runbook: "Its stderr has the reason. Look at DATA/evidence, then remove it."
          docs: docs/healing.md#what-happens

  - name: lockstep-limits
    rules:
      - alert: LockstepPoolFills
        expr: lockstep_engine_pool_used / lockstep_engine_pool_size > 0.75
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its {{ $labels.pool }}; when all are used, new ones are refused."
          runbook: "Raise the setting in [engine] and restart."
          docs: docs/capacity.md#raise-a-size
      - alert: LockstepPoolFullSoon
        expr: predict_linear(lockstep_engine_pool_used[6h], 3 * 86400) > lockstep_engine_pool_size and lockstep_engine_pool_used / lockstep_engine_pool_size > 0.25
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no more {{ $labels.pool }} within three days if they go on growing as in the last six hours."
          runbook: "Raise the setting in [engine] and restart."
          docs: docs/capacity.md#raise-a-size
      - alert: LockstepSocketBuffers
        expr: lockstep_cluster_socket_buffer_bytes < 2097152
        labels: {severity: ticket}
        annotations:
          summary: "The kernel of {{ $labels.instance }} gives sockets only {{ $value }} bytes instead of 2 MiB: datagrams are lost under load."
          runbook: "Install deploy/sysctl-lockstep.conf, which is a part of the Debian package, and restart the node."
          docs: docs/operations.md#when-something-fails

  - name: lockstep-clocks
    rules:
      - alert: LockstepClockOff
        expr: abs(lockstep_clock_offset_seconds) > 0.25
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs by {{ $value | humanizeDuration }} from the majority's. Above 1 s the node does not lead."
          runbook: "Check its NTP client: `chronyc tracking`."
          docs: docs/operations.md#when-something-fails
      - alert: LockstepLogTimeOff
        expr: abs(lockstep_log_ahead_seconds) > 1
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "The log's time differs from the clock of {{ $labels.instance }} by {{ $value | humanizeDuration }}."
          runbook: "Correct the clock if it is wrong. Otherwise it was set, or the node lags: the difference then shrinks by itself."
          docs: docs/operations.md#when-something-fails

  - name: lockstep-keys
    rules:
      - alert: LockstepKeysOld
        expr: lockstep_key_feed_age_seconds > 5
        labels: {severity: page}
        annotations:
          summary: "The Auth service has not answered {{ $labels.instance }} for {{ $value | humanizeDuration }}: trading continues, but new keys and revocations do not arrive."
          runbook: "Start the service again. After a day (auth.max_age_seconds) its keys are refused. To revoke a key meanwhile, name each node."
          docs: docs/auth.md#how-keys-reach-the-gateways
      - alert: LockstepAuthRecordDamaged
        expr: lockstep_auth_damaged_records > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} records of the Auth service are damaged: their API keys no longer work on any node."
          runbook: "Its stderr names them. Check its disk, and restore a backup or create new keys."
          docs: docs/auth.md#how-keys-reach-the-gateways
      - alert: LockstepCertificateEnds
        expr: lockstep_web_tls_certificate_expires_seconds > 0 and lockstep_web_tls_certificate_expires_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "The certificate of the HTTP port of {{ $labels.instance }} expires within two weeks."
          runbook: "Replace its files: the node loads them without a restart."
          docs: docs/network.md#tls
      - alert: LockstepCertificateRefused
        expr: increase(lockstep_web_tls_certificates_refused_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} could not load its new certificate and goes on with the old one."
          runbook: "stderr says why. Put a certificate and its key in place that match."
          docs: docs/network.md#tls
      - alert: LockstepMapOld
        expr: lockstep_partition_map_age_seconds > 30
        labels: {severity: ticket}
        annotations:
          summary: "No Coordinator has answered {{ $labels.instance }} for {{ $value | humanizeDuration }}: clients go on with the last map."
          runbook: "Start a Coordinator again. Until then symbols cannot be placed or moved."
          docs: docs/clusters.md#several-coordinators-on-an-etcd

  - name: lockstep-futures
    rules:
      - alert: LockstepIndexStale
        expr: max by (cluster) (lockstep_contracts_stale) > 0
        for: 15s
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} contracts of cluster {{ $labels.cluster }} are frozen: nobody is liquidated in them."
          runbook: "A halt freezes a contract. Otherwise the feeders' stderr says which source or key fails. Three feeds with half of all weight must post."
          docs: docs/futures.md#watch
      - alert: LockstepFundLow
        expr: min by (cluster) (lockstep_lowest_fund_equity) < 10000 and max by (cluster) (lockstep_contracts) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "An insurance fund of cluster {{ $labels.cluster }} has only {{ $value | humanize }}: bankrupt holdings will soon be deleveraged."
          runbook: "GET /fapi/v1/insuranceBalance names it. Pay into it. Set this limit to a fifth of the largest holding that a fund shall take over."
          docs: docs/futures.md#watch
      - alert: LockstepFundInDebt
        expr: max by (cluster) (lockstep_fund_debt) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The insurance funds of cluster {{ $labels.cluster }} have paid {{ $value | humanize }} that they did not have."
          runbook: "This money is missing. GET /fapi/v1/insuranceBalance names the fund. Pay it in with POST /fapi/v1/fundPayment."
          docs: docs/solvency.md#watch
      - alert: LockstepFeeAccountFalls
        expr: max by (cluster) (increase(lockstep_fee_account_losses_total[10m])) > 0 and max by (cluster) (lockstep_rules) < 8
        labels: {severity: page}
        annotations:
          summary: "The fee account of cluster {{ $labels.cluster }} loses on trades: it pays rebates that no fee covers."
          runbook: "A trader may be farming the rebate. Set the negative fees to 0, or activate rules 8."
          docs: docs/solvency.md#watch
      - alert: LockstepUnsafeRules
        expr: max by (cluster) (lockstep_rules) < 8
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "Cluster {{ $labels.cluster }} follows rules {{ $value }}, under which traders can take money from the funds and the fee account."
          runbook: "Activate rules 8 with lockstep cluster upgrade --activate."
          docs: docs/solvency.md#from-rules-7-to-rules-8
      - alert: LockstepDeleveraging
        expr: max by (cluster) (increase(lockstep_holdings_deleveraged_total[10m])) > 0
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} has closed holdings of winners, because a fund could not hold what it took over."
          runbook: "Check that the index is right and that the book has orders. Pay into the fund, or lower the leverage of the tiers."
          docs: docs/futures.md#watch
      - alert: LockstepLiquidationsBehind
        expr: max by (cluster) (lockstep_contracts_behind) > 0
        for: 15s
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} does not finish the liquidations of one second within it."
          runbook: "They go on in each entry of the log. If the index is wrong, stop the feeders: without an index nobody is liquidated."
          docs: docs/futures.md#watch
