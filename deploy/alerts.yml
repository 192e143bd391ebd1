# Prometheus alerts. Each has a summary, a runbook (what to do first) and a link to the relevant section of the manual.
#
# severity   page: trading has stopped, or the next failure will stop it. Page the on-call operator.
#            ticket: investigate on the same day.
#
# All nodes of a cluster need the same `cluster` label; see prometheus.yml. The disk rules need prometheus-node-exporter.
groups:
  - name: lockstep-market
    rules:
      - alert: LockstepMarketStopped
        expr: max by (cluster) (lockstep_cluster_takes_commands) == 0 or sum by (cluster) (up{job="lockstep"}) == 0
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "No node in cluster {{ $labels.cluster }} is accepting orders."
          runbook: "Start the nodes that are down: trading resumes as soon as a majority is up. If all nodes are up, `lockstep cluster --node NODE status` and stderr show what they are waiting for."
          docs: docs/recover/failures.md#trading-has-stopped
      - alert: LockstepDown
        expr: up{job=~"lockstep.*"} == 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not responding on /metrics."
          runbook: "Check its unit and the end of its stderr for the cause. Restart it: the node catches up from the others."
          docs: docs/recover/failures.md#one-node-fails
      - alert: LockstepNoSpareMember
        expr: max by (cluster) (lockstep_cluster_spare_members) < 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} would not survive the loss of one more node."
          runbook: "Stop no node. `lockstep doctor --node NODE` names the members that are down, heal, lag or do not record."
          docs: docs/recover/failures.md#one-node-fails
      - alert: LockstepRestarts
        expr: changes(lockstep_start_time_seconds[15m]) >= 3
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has restarted {{ $value }} times in 15 minutes."
          runbook: "Its stderr gives the cause of each exit. If the same log entry has stopped it twice, that entry will stop every node: follow the linked section."
          docs: docs/operate/operations.md#an-entry-that-stops-every-node
      - alert: LockstepElections
        expr: max by (cluster) (changes(lockstep_cluster_term[15m])) > 3
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} has changed leader {{ $value }} times in 15 minutes; each election delays orders by a few hundred milliseconds."
          runbook: "Check for stalled threads on the leader (other load on the machine, or no permission to raise priorities), packet loss, or a slow disk."
          docs: docs/recover/failures.md#load-network-and-clocks
      - alert: LockstepCutOff
        expr: lockstep_cluster_leader{job!="lockstep-standby"} == -1 and on (cluster) max by (cluster) (lockstep_cluster_takes_commands) == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} sees no leader, although its cluster has one."
          runbook: "Check the network between the members: their six UDP ports, the firewall and the `rest` addresses. stderr shows what the node is waiting for."
          docs: docs/operate/operations.md#member-ports
      - alert: LockstepNodeBehind
        expr: max by (cluster) (lockstep_log_committed_position) - on (cluster) group_right lockstep_log_applied_position > 67108864
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} lags its cluster by {{ $value | humanize1024 }}B of log."
          runbook: "If the node has just started, wait. Otherwise its disk or CPU is too slow for the load, or other workloads compete with it."
          docs: docs/operate/operations.md#monitoring
      - alert: LockstepEngineBehind
        expr: lockstep_log_committed_position - lockstep_log_applied_position > 8388608
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "Committed entries are queuing for the engine on {{ $labels.instance }}: half of the journal's memory is in use."
          runbook: "The engine's core is overloaded: stop other workloads on this machine, or give the engine a dedicated core."
          docs: docs/operate/operations.md#cores
      - alert: LockstepReaderBehind
        expr: lockstep_event_ring_lag_bytes > 33554432
        for: 2s
        labels: {severity: page}
        annotations:
          summary: "Reader {{ $labels.reader }} on {{ $labels.instance }} lags by half of the event ring; a full ring blocks the engine, and a stuck reader stops the process."
          runbook: "Stop other workloads on this machine. If this happens at every peak, the machine needs more cores; a larger `[rings] events_mib` absorbs short bursts."
          docs: docs/operate/operations.md#cores
      - alert: LockstepBackPressure
        expr: rate(lockstep_gateway_back_pressured_total[1m]) + rate(lockstep_binance_back_pressured_total[1m]) > 0 or sum without (limit) (rate(lockstep_customer_limited_total{limit="ring"}[1m])) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is delaying or rejecting {{ $value | humanize }} requests per second: its disk or engine cannot keep up."
          runbook: "If the leader's disk is slow, make the leader step down. Otherwise migrate symbols to another cluster, or lower the rates in `[customers]`."
          docs: docs/recover/failures.md#load-network-and-clocks
      - alert: LockstepOrdersSlow
        expr: histogram_quantile(0.99, sum by (cluster, instance, le) (rate(lockstep_order_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "p99 order latency inside {{ $labels.instance }} is {{ $value | humanizeDuration }}."
          runbook: "Check `Order latency by stage` in the dashboard. If `matched` is slow, the cause is the disk or the network between the members: make the leader step down. Otherwise the CPUs are busy: stop other workloads."
          docs: docs/operate/operations.md#stages-of-an-order
      - alert: LockstepSlowConsumers
        expr: rate(lockstep_gateway_slow_consumers_total[5m]) + rate(lockstep_web_slow_consumers_total[5m]) > 0.1
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is disconnecting {{ $value | humanize }} slow consumers per second."
          runbook: "If many clients are affected, check this machine's network. If only one is, ask its owner to subscribe to fewer streams."
          docs: docs/trade/api.md#market-streams
      - alert: LockstepSnapshotPause
        expr: lockstep_snapshot_pause_last_seconds > 0.05 and changes(lockstep_snapshot_pause_last_seconds[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Starting a snapshot paused the engine on {{ $labels.instance }} for {{ $value | humanizeDuration }}."
          runbook: "The pause grows with the memory in use. Check that the machine has free memory and idle cores."
          docs: docs/operate/capacity.md#memory
      - alert: LockstepNoSnapshots
        expr: increase(lockstep_snapshots_total[1h]) == 0 and increase(lockstep_log_applied_position[1h]) > 0 and lockstep_uptime_seconds > 3600
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has not started a snapshot for an hour: its log is not being trimmed, and its restart time keeps growing."
          runbook: "stderr shows why a snapshot failed. Free up disk space, then run `lockstep cluster --node NODE --keys FILE snapshot`."
          docs: docs/operate/operations.md#the-log-on-disk

  - name: lockstep-disks
    rules:
      - alert: LockstepStorageFailed
        expr: lockstep_log_storage_failed == 1
        labels: {severity: page}
        annotations:
          summary: "The log on {{ $labels.instance }} has stopped accepting commands; no acknowledged order is lost."
          runbook: "/healthz shows the failed call and the file. If the disk is full, free up space, and the log accepts commands again. If the disk is damaged, repair it and restart."
          docs: docs/recover/failures.md#disks
      - alert: LockstepDiskFull
        expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.05 and node_filesystem_readonly == 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} has only {{ $value | humanizePercentage }} of its space left. A node exits when its disk is full."
          runbook: "Free up space: remove `DATA/evidence` and old backups. `lockstep cluster --node NODE --keys FILE purge` removes log segments that no node needs."
          docs: docs/recover/failures.md#disks
      - alert: LockstepDiskFills
        expr: predict_linear(node_filesystem_avail_bytes[30m], 4 * 3600) < 0 and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.5 and node_filesystem_readonly == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} will be full within four hours at the growth rate of the last half hour."
          runbook: "If a cluster member is down, the others retain the log for it: bring it back. Otherwise free up space or enlarge the disk."
          docs: docs/recover/failures.md#disks
      - alert: LockstepDiskSlow
        expr: rate(lockstep_log_sync_seconds_sum[5m]) / rate(lockstep_log_sync_seconds_count[5m]) > 0.02 or rate(node_disk_write_time_seconds_total[5m]) / rate(node_disk_writes_completed_total[5m]) > 0.05
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Writes to disk {{ $labels.device }} on {{ $labels.instance }} take {{ $value | humanizeDuration }} on average."
          runbook: "If this node is the leader, make it step down: a slow follower does not delay the cluster. Then check for other load on the disk, and replace the disk if there is none."
          docs: docs/recover/failures.md#disks
      - alert: LockstepAuditProblem
        expr: lockstep_audit_problem == 1
        labels: {severity: page}
        annotations:
          summary: "The audit log on {{ $labels.instance }} cannot be written: admin commands are being rejected, including kill switches."
          runbook: "Free up space on the disk, or repair it. The audit log resumes with the next command."
          docs: docs/operate/admin.md#the-audit-log
      - alert: LockstepHistoryProblem
        expr: lockstep_history_problem == 1
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "History is not being stored on {{ $labels.instance }}: order and trade queries are rejected, and the log is not trimmed."
          runbook: "Repair the disk, and recording resumes automatically. If stderr says 'recording stops', also restart the node, which then recovers the missing history from the log."
          docs: docs/recover/failures.md#disks
      - alert: LockstepHistoryIncomplete
        expr: lockstep_history_incomplete == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The history on {{ $labels.instance }} is missing orders and trades."
          runbook: "`lockstep cluster --node NODE verify` lists the missing log positions. Reseed the node from a member that has them. If no member does, they exist only in a backup."
          docs: docs/recover/healing.md#when-an-operator-is-needed
      - alert: LockstepLogInDoubt
        expr: lockstep_cluster_log_in_doubt == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} may have lost log entries, and has not caught up for five minutes."
          runbook: "`lockstep cluster --node NODE status` shows which member the node is waiting for: start that member. If it is permanently lost, see `lockstep cluster --node NODE recover`."
          docs: docs/recover/healing.md#how-it-rejoins
      - alert: LockstepTimelineUnreconciled
        expr: max by (cluster) (lockstep_timeline_unreconciled) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} may have lost log entries, so its withdrawals, transfers or markets wait."
          runbook: "`lockstep admin reconcile --custody FILE` shows the differences. Add `--apply` to repair them and reopen the markets."
          docs: docs/recover/timelines.md#reconcile
      - alert: LockstepHealing
        expr: lockstep_healing == 1
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has been replacing its data with a copy from another node for ten minutes: one more failure may stop trading."
          runbook: "Its /healthz shows what it is waiting for."
          docs: docs/recover/healing.md#what-happens
      - alert: LockstepHealed
        expr: increase(lockstep_heals_total[1d]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} had wrong or stale data and has replaced it with a copy from another node."
          runbook: "Its stderr gives the cause. Inspect DATA/evidence, then remove it."
          docs: docs/recover/healing.md#what-happens

  - name: lockstep-second-site
    rules:
      - alert: LockstepStandbyBehind
        expr: lockstep_standby_lag_seconds > 10
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The standby {{ $labels.instance }} is {{ $value | humanizeDuration }} behind; a promotion would lose the orders of that time."
          runbook: "Its /healthz gives the cause. Check the link between the sites, then its disk, CPU and clock."
          docs: docs/recover/standby.md#monitoring
      - alert: LockstepFenced
        expr: lockstep_cluster_fenced == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} accepts no orders, because a promotion of its standby has fenced it."
          runbook: "Send clients to the promoted cluster, and stop the nodes of the old one."
          docs: docs/recover/standby.md#the-fence
      - alert: LockstepStandbyLeaseMissing
        expr: lockstep_standby_lease_missing == 1
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has no lease from the standby, so it cannot accept orders."
          runbook: "Restore the standby or the link to it. Waive the lease only if you are sure that nobody promotes the standby."
          docs: docs/recover/standby.md#the-lease
      - alert: LockstepStandbyLeaseWaived
        expr: lockstep_standby_lease_waived == 1
        labels: {severity: ticket}
        annotations:
          summary: "An operator has waived the standby's lease on {{ $labels.instance }}."
          runbook: "Restore the standby. Until then, a promotion cannot rely on the lease to stop this cluster."
          docs: docs/recover/standby.md#the-lease
      - alert: LockstepOffsiteStalled
        expr: increase(lockstep_offsite_timeouts_total[1m]) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Payments on {{ $labels.instance }} wait in vain for the second site."
          runbook: "Restore the standby or the backup. Waive the wait only if you are sure that nobody promotes the standby."
          docs: docs/recover/standby.md#waive-the-wait
      - alert: LockstepOffsiteWaived
        expr: lockstep_offsite_waived == 1
        labels: {severity: ticket}
        annotations:
          summary: "An operator has waived the wait for the second site on {{ $labels.instance }}."
          runbook: "Restore the standby or the backup. Until then, the loss of this site can lose payments."
          docs: docs/recover/standby.md#waive-the-wait
      - alert: LockstepOffsiteForked
        expr: lockstep_offsite_forked == 1
        labels: {severity: page}
        annotations:
          summary: "The second site has entries that {{ $labels.instance }} lacks, so payments have stopped."
          runbook: "The cluster has gone back in time. Keep the second site's data, and reconcile."
          docs: docs/recover/standby.md#a-cluster-that-went-back
      - alert: LockstepTransferOld
        expr: lockstep_oldest_transfer_seconds > 300
        labels: {severity: ticket}
        annotations:
          summary: "A transfer from {{ $labels.instance }} has been open for more than 5 minutes."
          runbook: "Check the Coordinator, the target cluster and the second sites of both clusters."
          docs: docs/operate/clusters.md#transfers
      - alert: LockstepClaimOld
        expr: lockstep_oldest_claim_seconds > 3600
        labels: {severity: ticket}
        annotations:
          summary: "A withdrawal on {{ $labels.instance }} has been claimed for more than an hour."
          runbook: "Check the connector and its wallet. Release the withdrawal only if it can never be paid."
          docs: docs/operate/custody.md#rules-for-a-connector
      - alert: LockstepDepositShortfall
        expr: lockstep_deposit_shortfalls > 0
        labels: {severity: ticket}
        annotations:
          summary: "Customers on {{ $labels.instance }} have spent deposits that their network has lost, and still owe them."
          runbook: "lockstep admin custody deposits names them. They are restricted until the debt is paid: collect their other funds or bear the loss."
          docs: docs/operate/custody.md#a-reorganisation
      - alert: LockstepBackupStale
        expr: lockstep_backup_age_seconds > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The continuous backup on {{ $labels.instance }} is more than 5 minutes old."
          runbook: "Its stderr says whether the cluster or the store fails. Fix that before the cluster purges the log."
          docs: docs/recover/backup.md#monitoring
      - alert: LockstepBackupBaseOverdue
        expr: lockstep_backup_base_overdue_seconds > 21600
        labels: {severity: ticket}
        annotations:
          summary: "A base backup on {{ $labels.instance }} is more than 6 hours overdue."
          runbook: "Check its stderr, and the free space in its work directory."
          docs: docs/recover/backup.md#monitoring
      - alert: LockstepBackupUnreadable
        expr: lockstep_backup_unreadable > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The backup store of {{ $labels.instance }} cannot be read back, so a restore may fail."
          runbook: "Its stderr names the request or the object. Fix the access, or run `lockstep cluster store verify` to see the damage."
          docs: docs/recover/backup.md#monitoring
      - alert: LockstepBackupGap
        expr: lockstep_backup_gaps > 0
        labels: {severity: ticket}
        annotations:
          summary: "The backup store of {{ $labels.instance }} lacks a part of the log."
          runbook: "`lockstep cluster store status` shows which moments can be restored. The alert ends when the gap leaves the retention period."
          docs: docs/recover/backup.md#monitoring

  - name: lockstep-limits
    rules:
      - alert: LockstepPoolFills
        expr: lockstep_engine_pool_used / lockstep_engine_pool_size > 0.75
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is at {{ $value | humanizePercentage }} of its limit on {{ $labels.pool }}; at the limit, new ones are rejected."
          runbook: "Raise the setting in [engine] and restart."
          docs: docs/operate/capacity.md#resize-a-pool
      - alert: LockstepRecordsFill
        expr: lockstep_records_bytes / ignoring(service) group_left lockstep_records_capacity_bytes > 0.6
        labels: {severity: ticket}
        annotations:
          summary: "The records of {{ $labels.service }} take {{ $value | humanizePercentage }} of their room in the log; at 75%, new users and keys are refused."
          runbook: "Raise store_mib in [auth], and restart the nodes one by one."
          docs: docs/operate/auth.md#in-the-log
      - alert: LockstepPoolFullSoon
        expr: predict_linear(lockstep_engine_pool_used[6h], 3 * 86400) > lockstep_engine_pool_size and lockstep_engine_pool_used / lockstep_engine_pool_size > 0.25
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} will reach its limit on {{ $labels.pool }} within three days at the growth rate of the last six hours."
          runbook: "Raise the setting in [engine] and restart."
          docs: docs/operate/capacity.md#resize-a-pool
      # One cluster's ceiling binds all: funds from every cluster may gather on one, as they do for withdrawals.
      - alert: LockstepAssetFills
        expr: sum by (asset) (max by (cluster, asset) (lockstep_asset_ceiling_ratio)) > 0.5
        labels: {severity: ticket}
        annotations:
          summary: "All accounts together hold {{ $value | humanizePercentage }} of the ceiling of {{ $labels.asset }}, which cannot be raised."
          runbook: "Unless the asset's supply is below its ceiling, list a successor with fewer decimals, and move the balances to it."
          docs: docs/operate/listings.md#when-an-asset-nears-its-ceiling
      - alert: LockstepAssetNearlyFull
        expr: sum by (asset) (max by (cluster, asset) (lockstep_asset_ceiling_ratio)) > 0.9
        labels: {severity: page}
        annotations:
          summary: "All accounts together hold {{ $value | humanizePercentage }} of the ceiling of {{ $labels.asset }}; at the ceiling, deposits are rejected."
          runbook: "Suspend the asset's deposits, so that no customer sends funds that cannot be credited. Then list a successor with fewer decimals."
          docs: docs/operate/listings.md#when-an-asset-nears-its-ceiling
      - alert: LockstepSocketBuffers
        expr: lockstep_cluster_socket_buffer_bytes < 2097152
        labels: {severity: ticket}
        annotations:
          summary: "The kernel on {{ $labels.instance }} limits socket buffers to {{ $value }} bytes instead of 2 MiB: datagrams will be dropped under load."
          runbook: "Install deploy/sysctl-lockstep.conf, which ships in the Debian package, and restart the node."
          docs: docs/recover/failures.md#load-network-and-clocks

  - name: lockstep-clocks
    rules:
      - alert: LockstepClockOff
        expr: abs(lockstep_clock_offset_seconds) > 0.25
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "The clock on {{ $labels.instance }} differs from the majority by {{ $value | humanizeDuration }}. A node that is more than 1 s off cannot lead."
          runbook: "Check its NTP client: `chronyc tracking`."
          docs: docs/recover/failures.md#load-network-and-clocks
      - alert: LockstepLogTimeOff
        expr: abs(lockstep_log_ahead_seconds) > 1
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "Log time differs from the clock on {{ $labels.instance }} by {{ $value | humanizeDuration }}."
          runbook: "Correct the clock if it is wrong. Otherwise the clock was stepped or the node is lagging, and the difference will shrink on its own."
          docs: docs/recover/failures.md#load-network-and-clocks

  - name: lockstep-keys
    rules:
      - alert: LockstepKeysOld
        expr: lockstep_key_feed_age_seconds > 5
        labels: {severity: page}
        annotations:
          summary: "The Auth service has not responded to {{ $labels.instance }} for {{ $value | humanizeDuration }}: trading continues, but new keys and revocations are not arriving."
          runbook: "Restart the service. After a day (auth.max_age_seconds), its keys can only cancel orders and halt markets. To revoke a key in the meantime, run `lockstep admin key revoke` against every node."
          docs: docs/operate/auth.md#how-keys-reach-the-gateways
      - alert: LockstepAuthStoreWentBack
        expr: time() - lockstep_key_feed_gone_back_timestamp_seconds < 3600 and lockstep_key_feed_gone_back_timestamp_seconds > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} knew more than the Auth service's store, which is restored or empty. Keys and revocations are safe, but users and passwords may be lost."
          runbook: "If the service has the wrong volume, stop it and start it on the right one. After a restore, run `lockstep doctor` and attach the accounts that have no owner."
          docs: docs/operate/auth.md#restore
      - alert: LockstepAuthRecordDamaged
        expr: lockstep_auth_damaged_records > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} Auth service records are damaged: their API keys no longer work on any node."
          runbook: "The service's stderr lists the records. Check its disk, then restore a backup or create new keys."
          docs: docs/operate/auth.md#how-keys-reach-the-gateways
      - alert: LockstepCertificateEnds
        expr: lockstep_web_tls_certificate_expires_seconds > 0 and lockstep_web_tls_certificate_expires_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "A certificate in the TLS chain of {{ $labels.instance }} expires within two weeks."
          runbook: "Replace the certificate and key files; the process reloads them without a restart."
          docs: docs/operate/network.md#tls
      - alert: LockstepPeerCertificateEnds
        expr: min by (peer) (lockstep_web_tls_peer_certificate_expires_seconds) - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "The certificate of {{ $labels.peer }}, or of its authority, expires within two weeks. Lockstep will then refuse to connect to it."
          runbook: "Renew that server's certificate. If the authority expires, first add its successor to each ca.pem."
          docs: docs/operate/network.md#expiry
      - alert: LockstepCertificateRefused
        expr: increase(lockstep_web_tls_certificates_refused_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} could not load its new certificate and is still using the old one."
          runbook: "stderr gives the cause. Install a matching certificate and key."
          docs: docs/operate/network.md#tls
      - alert: LockstepActionPending
        expr: lockstep_oldest_pending_action_seconds > 60
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "An action that was queued {{ $value | humanizeDuration }} ago has not reached every cluster: a frozen account may still trade there."
          runbook: "`lockstep admin actions` names the cluster and its response. Start that cluster, or give the Coordinator a valid ADMIN key."
          docs: docs/operate/clusters.md#actions-on-all-clusters
      - alert: LockstepTermsDiffer
        expr: lockstep_unequal_terms > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} fees, limits or freezes of customers differ between the clusters."
          runbook: "The Coordinator's log names each under `terms`. Set the fee again, align [customers], or send the freeze to the Coordinator."
          docs: docs/operate/clusters.md#fees-limits-and-status
      - alert: LockstepMapEpochsDiffer
        expr: lockstep_map_differing_nodes > 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} nodes have another partition map than the Coordinator {{ $labels.instance }}."
          runbook: "Compare the epochs at /cluster/v1/map. Check the node's [coordinator] service, and delete a DATA/partition-map of another exchange."
          docs: docs/operate/clusters.md#when-the-map-is-lost
      - alert: LockstepMapOld
        expr: lockstep_partition_map_age_seconds > 30
        labels: {severity: ticket}
        annotations:
          summary: "No Coordinator has responded to {{ $labels.instance }} for {{ $value | humanizeDuration }}: clients are routed by the last known partition map."
          runbook: "Restart a Coordinator. Until then, symbols cannot be placed or migrated."
          docs: docs/operate/clusters.md#the-coordinator

  - name: lockstep-futures
    rules:
      - alert: LockstepIndexStale
        expr: max by (cluster) (lockstep_contracts_stale) > 0
        for: 15s
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} contracts in cluster {{ $labels.cluster }} are frozen: their liquidations are suspended."
          runbook: "A halt freezes a contract. Otherwise the feeders' stderr shows which source or key is failing. At least three feeds, with half of the total weight, must post prices."
          docs: docs/trade/futures.md#monitoring
      - alert: LockstepFundLow
        expr: min by (cluster) (lockstep_lowest_fund_equity) < 10000 and max by (cluster) (lockstep_contracts) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "An insurance fund in cluster {{ $labels.cluster }} is down to {{ $value | humanize }}: bankrupt positions will soon be auto-deleveraged."
          runbook: "GET /fapi/v1/insuranceBalance shows which fund. Top it up. Set this alert's threshold to a fifth of the largest position that a fund should be able to take over."
          docs: docs/trade/futures.md#monitoring
      - alert: LockstepFundInDebt
        expr: max by (cluster) (lockstep_fund_debt) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The insurance funds in cluster {{ $labels.cluster }} have a deficit of {{ $value | humanize }}."
          runbook: "The deficit is a real shortfall. GET /fapi/v1/insuranceBalance shows which fund. Cover it with POST /fapi/v1/fundPayment."
          docs: docs/internals/solvency.md#monitoring
      - alert: LockstepFeeAccountFalls
        expr: max by (cluster) (increase(lockstep_fee_account_losses_total[10m])) > 0 and max by (cluster) (lockstep_rules) < 8
        labels: {severity: page}
        annotations:
          summary: "The fee account in cluster {{ $labels.cluster }} is losing money on trades: it pays rebates that no fee covers."
          runbook: "A trader may be farming the rebate. Set the negative fees to 0, or activate rules 8."
          docs: docs/internals/solvency.md#monitoring
      - alert: LockstepUnsafeRules
        expr: max by (cluster) (lockstep_rules) < 8
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "Cluster {{ $labels.cluster }} runs rules {{ $value }}, under which traders can drain the insurance funds and the fee account."
          runbook: "Activate rules 8 with `lockstep cluster --node NODE --keys FILE upgrade --activate`."
          docs: docs/reference/older-releases.md#from-rules-7-to-rules-8
      - alert: LockstepDeleveraging
        expr: max by (cluster) (increase(lockstep_holdings_deleveraged_total[10m])) > 0
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} has auto-deleveraged profitable positions because an insurance fund could not carry a position that it took over."
          runbook: "Check that the index price is correct and that the book has liquidity. Top up the fund, or lower the tiers' leverage."
          docs: docs/trade/futures.md#monitoring
      - alert: LockstepLiquidationsBehind
        expr: max by (cluster) (lockstep_contracts_behind) > 0
        for: 15s
        labels: {severity: page}
        annotations:
          summary: "Cluster {{ $labels.cluster }} needs more than a second to process one second's liquidations."
          runbook: "Liquidations continue in every log entry. If the index price is wrong, stop the feeders: liquidations are suspended without an index."
          docs: docs/trade/futures.md#monitoring

  - name: lockstep-fix
    rules:
      - alert: LockstepFixOrderPortClosed
        expr: lockstep_fix_order_port_listening == 0 and lockstep_cluster_takes_commands == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} leads its cluster, but its FIX order port does not listen."
          runbook: "The node's stderr has the reason. Stop the process that has taken the port, or make the leader step down."
          docs: docs/operate/fix-operations.md#failover-and-shutdown
      - alert: LockstepFixResendFailed
        expr: increase(lockstep_fix_resends_failed_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} could not resend the messages that a FIX client has missed."
          runbook: "Run `lockstep cluster verify`. If this node's history has a gap, make it step down. Otherwise the client must reset its session and reconcile its orders."
          docs: docs/operate/fix-operations.md#monitoring
      - alert: LockstepFixLogonsRefused
        expr: rate(lockstep_fix_logon_failures_total{reason!~"malformed|timeout"}[2m]) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} keeps refusing FIX Logons: {{ $labels.reason }}."
          runbook: "The client may see only a closed connection. Find its SenderCompID and the reason in the node's stderr, and tell its owner."
          docs: docs/operate/fix-operations.md#refused-logons
      - alert: LockstepFixBackPressure
        expr: rate(lockstep_fix_back_pressured_total[2m]) > 0
        for: 3m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is delaying FIX orders: its disk or engine cannot keep up."
          runbook: "If the leader's disk is slow, make the leader step down. Otherwise migrate symbols to another cluster."
          docs: docs/operate/fix-operations.md#limits
      - alert: LockstepFixSlowConsumers
        expr: increase(lockstep_fix_slow_consumers_total[10m]) > 2
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is disconnecting FIX clients that read too slowly."
          runbook: "If many clients are affected, check this machine's network. If only one is, ask its owner to subscribe to fewer symbols."
          docs: docs/operate/fix-operations.md#limits
