# `./dev check` runs these cases with `promtool test rules`. Each alert must be silent before its fault, and the only one firing after it.
# Value notation: `1x10 0x10` is 1 for eleven minutes, then 0; `0+60x10` grows by 60 per minute.
rule_files: [../../deploy/alerts.yml]
evaluation_interval: 1m
tests:

  - name: LockstepMarketStopped
    interval: 1m
    input_series:
      - {series: 'lockstep_cluster_takes_commands{instance="a",cluster="A"}', values: '1x10 0x10'}
      - {series: 'lockstep_cluster_takes_commands{instance="b",cluster="A"}', values: '0x20'}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepMarketStopped"}', value: 1}]}

  - name: LockstepDown
    interval: 1m
    input_series:
      - {series: 'up{job="lockstep",instance="a",cluster="A"}', values: '1x10 0x10'}
      - {series: 'up{job="lockstep",instance="b",cluster="A"}', values: '1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepDown"}', value: 1}]}

  - name: LockstepRecordsFill
    interval: 1m
    input_series:
      - {series: 'lockstep_records_bytes{instance="a",cluster="A",service="auth"}', values: '50x10 70x10'}
      - {series: 'lockstep_records_capacity_bytes{instance="a",cluster="A"}', values: '100x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepRecordsFill"}', value: 1}]}

  - name: LockstepRestarts
    interval: 1m
    input_series:
      - {series: 'lockstep_start_time_seconds{instance="a",cluster="A"}', values: '1x20 1201x4 1501x4 1801x4'}
    promql_expr_test:
      - {expr: *firing, eval_time: 25m, exp_samples: []}
      - {expr: *firing, eval_time: 35m, exp_samples: [{labels: '{alertname="LockstepRestarts"}', value: 1}]}

  - name: LockstepElections
    interval: 1m
    input_series:
      - {series: 'lockstep_cluster_term{instance="a",cluster="A"}', values: '3x20 4 5 6 7 8x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 22m, exp_samples: []}
      - {expr: *firing, eval_time: 26m, exp_samples: [{labels: '{alertname="LockstepElections"}', value: 1}]}

  - name: LockstepCutOff
    interval: 1m
    input_series:
      - {series: 'lockstep_cluster_leader{instance="a",cluster="A"}', values: '1x10 -1x10'}
      - {series: 'lockstep_cluster_takes_commands{instance="b",cluster="A"}', values: '1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepCutOff"}', value: 1}]}

  - name: LockstepNodeBehind
    interval: 1m
    input_series:
      - {series: 'lockstep_log_committed_position{instance="a",cluster="A"}', values: '0+10000000x20'}
      - {series: 'lockstep_log_applied_position{instance="a",cluster="A"}', values: '0+10000000x20'}
      - {series: 'lockstep_log_applied_position{instance="b",cluster="A"}', values: '0+10000000x5 50000000x15'}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 15m, exp_samples: [{labels: '{alertname="LockstepNodeBehind"}', value: 1}]}

  - name: LockstepEngineBehind
    interval: 1m
    input_series:
      - {series: 'lockstep_log_committed_position{instance="a",cluster="A"}', values: '0x10 9000000x10'}
      - {series: 'lockstep_log_applied_position{instance="a",cluster="A"}', values: '0x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepEngineBehind"}', value: 1}]}

  - name: LockstepReaderBehind
    interval: 1m
    input_series:
      - {series: 'lockstep_event_ring_lag_bytes{instance="a",reader="history"}', values: '0x10 40000000x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepReaderBehind"}', value: 1}]}

  - name: LockstepBackPressure
    interval: 15s
    input_series:
      - {series: 'lockstep_gateway_back_pressured_total{instance="a",cluster="A"}', values: '5x80'}
      - {series: 'lockstep_binance_back_pressured_total{instance="a",cluster="A"}', values: '0x40 0+15x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 14m, exp_samples: [{labels: '{alertname="LockstepBackPressure"}', value: 1}]}

  - name: LockstepOrdersSlow
    interval: 1m
    input_series:
      - {series: 'lockstep_order_seconds_bucket{instance="a",cluster="A",gateway="sbe",le="0.1"}', values: '0+100x20 2000+95x20'}
      - {series: 'lockstep_order_seconds_bucket{instance="a",cluster="A",gateway="sbe",le="0.2"}', values: '0+100x40'}
      - {series: 'lockstep_order_seconds_bucket{instance="a",cluster="A",gateway="sbe",le="+Inf"}', values: '0+100x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - {expr: *firing, eval_time: 32m, exp_samples: [{labels: '{alertname="LockstepOrdersSlow"}', value: 1}]}

  - name: LockstepSlowConsumers
    interval: 1m
    input_series:
      - {series: 'lockstep_gateway_slow_consumers_total{instance="a",cluster="A"}', values: '0x20'}
      - {series: 'lockstep_web_slow_consumers_total{instance="a",cluster="A"}', values: '0x10 0+30x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepSlowConsumers"}', value: 1}]}

  - name: LockstepSnapshotPause
    interval: 1m
    input_series:
      - {series: 'lockstep_snapshot_pause_last_seconds{instance="a",cluster="A"}', values: '0.01x10 0.3x79 0.08x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepSnapshotPause"}', value: 1}]}
      - {expr: *firing, eval_time: 85m, exp_samples: []}
      # An earlier, longer pause does not hide this one.
      - {expr: *firing, eval_time: 92m, exp_samples: [{labels: '{alertname="LockstepSnapshotPause"}', value: 1}]}

  - name: LockstepNoSnapshots
    interval: 1m
    input_series:
      - {series: 'lockstep_snapshots_total{instance="a",cluster="A"}', values: '0+1x90 90x90'}
      - {series: 'lockstep_log_applied_position{instance="a",cluster="A"}', values: '0+100x180'}
      - {series: 'lockstep_uptime_seconds{instance="a",cluster="A"}', values: '0+60x180'}
    promql_expr_test:
      - {expr: *firing, eval_time: 90m, exp_samples: []}
      - {expr: *firing, eval_time: 155m, exp_samples: [{labels: '{alertname="LockstepNoSnapshots"}', value: 1}]}

  - name: LockstepStorageFailed
    interval: 1m
    input_series:
      - {series: 'lockstep_log_storage_failed{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepStorageFailed"}', value: 1}]}

  - name: LockstepDiskFull
    interval: 1m
    input_series:
      - {series: 'node_filesystem_avail_bytes{instance="a",mountpoint="/"}', values: '60x10 4x10'}
      - {series: 'node_filesystem_size_bytes{instance="a",mountpoint="/"}', values: '100x20'}
      - {series: 'node_filesystem_readonly{instance="a",mountpoint="/"}', values: '0x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepDiskFull"}', value: 1}]}

  - name: LockstepDiskFills
    interval: 1m
    input_series:
      - {series: 'node_filesystem_avail_bytes{instance="a",mountpoint="/"}', values: '4900-1x60 4800-25x60'}
      - {series: 'node_filesystem_size_bytes{instance="a",mountpoint="/"}', values: '10000x130'}
      - {series: 'node_filesystem_readonly{instance="a",mountpoint="/"}', values: '0x130'}
    promql_expr_test:
      - {expr: *firing, eval_time: 60m, exp_samples: []}
      - {expr: *firing, eval_time: 115m, exp_samples: [{labels: '{alertname="LockstepDiskFills"}', value: 1}]}

  - name: LockstepDiskSlow
    interval: 1m
    input_series:
      - {series: 'node_disk_write_time_seconds_total{instance="a",device="sda"}', values: '0+0.1x20 2+10x20'}
      - {series: 'node_disk_writes_completed_total{instance="a",device="sda"}', values: '0+100x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - {expr: *firing, eval_time: 35m, exp_samples: [{labels: '{alertname="LockstepDiskSlow"}', value: 1}]}

  - name: LockstepAuditProblem
    interval: 1m
    input_series:
      - {series: 'lockstep_audit_problem{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepAuditProblem"}', value: 1}]}

  - name: LockstepHistoryProblem
    interval: 1m
    input_series:
      - {series: 'lockstep_history_problem{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepHistoryProblem"}', value: 1}]}

  - name: LockstepHistoryIncomplete
    interval: 1m
    input_series:
      - {series: 'lockstep_history_incomplete{instance="a",cluster="A"}', values: '0x10 1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 19m, exp_samples: []}
      - {expr: *firing, eval_time: 22m, exp_samples: [{labels: '{alertname="LockstepHistoryIncomplete"}', value: 1}]}

  - name: LockstepLogInDoubt
    interval: 1m
    input_series:
      - {series: 'lockstep_cluster_log_in_doubt{instance="a",cluster="A"}', values: '0x10 1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepLogInDoubt"}', value: 1}]}

  - name: LockstepTimelineUnreconciled
    interval: 1m
    input_series:
      - {series: 'lockstep_timeline_unreconciled{instance="a",cluster="A"}', values: '0x10 1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 11m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="LockstepTimelineUnreconciled"}', value: 1}]}

  - name: LockstepNoSpareMember
    interval: 1m
    input_series:
      # A restart takes less than two minutes, and a node that is cut off is no judge of the others.
      - {series: 'lockstep_cluster_spare_members{instance="a",cluster="A"}', values: '1x4 0 1x4 0x20'}
      - {series: 'lockstep_cluster_spare_members{instance="b",cluster="A"}', values: '-1x30'}
    promql_expr_test:
      - {expr: *firing, eval_time: 6m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: []}
      - {expr: *firing, eval_time: 14m, exp_samples: [{labels: '{alertname="LockstepNoSpareMember"}', value: 1}]}

  - name: LockstepHealing
    interval: 1m
    input_series:
      - {series: 'lockstep_healing{instance="a",cluster="A"}', values: '0x10 1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 19m, exp_samples: []}
      - {expr: *firing, eval_time: 22m, exp_samples: [{labels: '{alertname="LockstepHealing"}', value: 1}]}

  - name: LockstepHealed
    interval: 1m
    input_series:
      - {series: 'lockstep_heals_total{instance="a",cluster="A"}', values: '0x10 1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepHealed"}', value: 1}]}

  - name: LockstepPoolFills
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_pool_used{instance="a",pool="orders"}', values: '70x10 80x10'}
      - {series: 'lockstep_engine_pool_size{instance="a",pool="orders"}', values: '100x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepPoolFills"}', value: 1}]}

  - name: LockstepPoolFullSoon
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_pool_used{instance="a",pool="accounts"}', values: '3000x10 3000+1x80'}
      - {series: 'lockstep_engine_pool_size{instance="a",pool="accounts"}', values: '6500x90'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 80m, exp_samples: [{labels: '{alertname="LockstepPoolFullSoon"}', value: 1}]}

  - name: LockstepAssetFills adds up clusters, but not the old and the new leader of one
    interval: 1m
    input_series:
      - {series: 'lockstep_asset_ceiling_ratio{instance="a",cluster="A",asset="SHIB"}', values: '0.3x30'}
      - {series: 'lockstep_asset_ceiling_ratio{instance="b",cluster="A",asset="SHIB"}', values: '0.3x30'}
      - {series: 'lockstep_asset_ceiling_ratio{instance="c",cluster="B",asset="SHIB"}', values: '0.1x10 0.3x10 0.65x10'}
      - {series: 'lockstep_asset_ceiling_ratio{instance="c",cluster="B",asset="PEPE"}', values: '0.4x30'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepAssetFills"}', value: 1}]}
      - expr: *firing
        eval_time: 24m
        exp_samples: [{labels: '{alertname="LockstepAssetFills"}', value: 1}, {labels: '{alertname="LockstepAssetNearlyFull"}', value: 1}]

  - name: LockstepSocketBuffers
    interval: 1m
    input_series:
      - {series: 'lockstep_cluster_socket_buffer_bytes{instance="a",cluster="A"}', values: '2097152x10 212992x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepSocketBuffers"}', value: 1}]}

  - name: LockstepClockOff
    interval: 1m
    input_series:
      - {series: 'lockstep_clock_offset_seconds{instance="a",cluster="A"}', values: '0.1x10 -0.3x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepClockOff"}', value: 1}]}

  - name: LockstepLogTimeOff
    interval: 1m
    input_series:
      - {series: 'lockstep_log_ahead_seconds{instance="a",cluster="A"}', values: '0x10 -2x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepLogTimeOff"}', value: 1}]}

  - name: LockstepKeysOld
    interval: 1m
    input_series:
      - {series: 'lockstep_key_feed_age_seconds{instance="a",cluster="A"}', values: '0x10 0+60x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepKeysOld"}', value: 1}]}

  - name: LockstepAuthStoreWentBack
    interval: 1m
    input_series:
      - {series: 'lockstep_key_feed_gone_back_timestamp_seconds{instance="a",cluster="A"}', values: '0x10 660x70'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepAuthStoreWentBack"}', value: 1}]}
      - {expr: *firing, eval_time: 75m, exp_samples: []}

  - name: LockstepAuthRecordDamaged
    interval: 1m
    input_series:
      - {series: 'lockstep_auth_damaged_records{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepAuthRecordDamaged"}', value: 1}]}

  - name: LockstepCertificateEnds
    interval: 1m
    input_series:
      - {series: 'lockstep_web_tls_certificate_expires_seconds{instance="a",cluster="A"}', values: '1210200x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepCertificateEnds"}', value: 1}]}

  - name: LockstepPeerCertificateEnds
    interval: 1m
    input_series:
      - {series: 'lockstep_web_tls_peer_certificate_expires_seconds{instance="a",peer="etcd:2379"}', values: '1210200x20'}
      - {series: 'lockstep_web_tls_peer_certificate_expires_seconds{instance="b",peer="etcd:2379"}', values: '1210200x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepPeerCertificateEnds"}', value: 1}]}

  - name: LockstepCertificateRefused
    interval: 1m
    input_series:
      - {series: 'lockstep_web_tls_certificates_refused_total{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepCertificateRefused"}', value: 1}]}

  - name: LockstepMapOld
    interval: 1m
    input_series:
      - {series: 'lockstep_partition_map_age_seconds{instance="a",cluster="A"}', values: '0x10 0+60x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepMapOld"}', value: 1}]}

  - name: LockstepIndexStale
    interval: 1m
    input_series:
      - {series: 'lockstep_contracts_stale{instance="a",cluster="C"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="LockstepIndexStale"}', value: 1}]}

  - name: LockstepFundLow
    interval: 1m
    input_series:
      - {series: 'lockstep_lowest_fund_equity{instance="a",cluster="C"}', values: '0x20'}
      - {series: 'lockstep_contracts{instance="a",cluster="C"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="LockstepFundLow"}', value: 1}]}

  - name: LockstepFundInDebt
    interval: 1m
    input_series:
      - {series: 'lockstep_fund_debt{instance="a",cluster="C"}', values: '0x10 50x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="LockstepFundInDebt"}', value: 1}]}

  - name: LockstepFeeAccountFalls
    interval: 1m
    input_series:
      - {series: 'lockstep_fee_account_losses_total{instance="a",cluster="C"}', values: '0x10 3x10'}
      - {series: 'lockstep_rules{instance="a",cluster="C"}', values: '7x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="LockstepFeeAccountFalls"}', value: 1}]}

  - name: LockstepUnsafeRules
    interval: 1m
    input_series:
      - {series: 'lockstep_rules{instance="a",cluster="C"}', values: '7x70'}
    promql_expr_test:
      - {expr: *firing, eval_time: 50m, exp_samples: []}
      - {expr: *firing, eval_time: 65m, exp_samples: [{labels: '{alertname="LockstepUnsafeRules"}', value: 1}]}

  - name: LockstepDeleveraging
    interval: 1m
    input_series:
      - {series: 'lockstep_holdings_deleveraged_total{instance="a",cluster="C"}', values: '0x10 3x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="LockstepDeleveraging"}', value: 1}]}

  - name: LockstepLiquidationsBehind
    interval: 1m
    input_series:
      - {series: 'lockstep_contracts_behind{instance="a",cluster="C"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: [{labels: '{alertname="LockstepLiquidationsBehind"}', value: 1}]}

  - name: LockstepStandbyBehind
    interval: 1m
    input_series:
      - {series: 'lockstep_standby_lag_seconds{instance="a",cluster="A"}', values: '0x10 60+60x10'}
      - {series: 'lockstep_cluster_leader{job="lockstep-standby",instance="a",cluster="A"}', values: '1x10 -1x10'}
      - {series: 'lockstep_cluster_takes_commands{instance="b",cluster="A"}', values: '1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepStandbyBehind"}', value: 1}]}

  - name: LockstepFenced
    interval: 1m
    input_series:
      - {series: 'lockstep_cluster_fenced{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepFenced"}', value: 1}]}

  - name: LockstepStandbyLeaseMissing
    interval: 1m
    input_series:
      - {series: 'lockstep_standby_lease_missing{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepStandbyLeaseMissing"}', value: 1}]}

  - name: LockstepStandbyLeaseWaived
    interval: 1m
    input_series:
      - {series: 'lockstep_standby_lease_waived{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepStandbyLeaseWaived"}', value: 1}]}

  - name: LockstepOffsiteStalled
    interval: 15s
    input_series:
      - {series: 'lockstep_offsite_timeouts_total{instance="a",cluster="A"}', values: '0x40 1+1x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepOffsiteStalled"}', value: 1}]}

  - name: LockstepOffsiteWaived
    interval: 15s
    input_series:
      - {series: 'lockstep_offsite_waived{instance="a",cluster="A"}', values: '0x40 1x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepOffsiteWaived"}', value: 1}]}

  - name: LockstepOffsiteForked
    interval: 15s
    input_series:
      - {series: 'lockstep_offsite_forked{instance="a",cluster="A"}', values: '0x40 1x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepOffsiteForked"}', value: 1}]}

  - name: LockstepTransferOld
    interval: 15s
    input_series:
      - {series: 'lockstep_oldest_transfer_seconds{instance="a",cluster="A"}', values: '2x40 301+15x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepTransferOld"}', value: 1}]}

  - name: LockstepClaimOld
    interval: 15s
    input_series:
      - {series: 'lockstep_oldest_claim_seconds{instance="a",cluster="A"}', values: '60x40 3601+15x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepClaimOld"}', value: 1}]}

  - name: LockstepDepositShortfall
    interval: 15s
    input_series:
      - {series: 'lockstep_deposit_shortfalls{instance="a",cluster="A"}', values: '0x40 1x40'}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="LockstepDepositShortfall"}', value: 1}]}

  - name: LockstepBackupStale
    interval: 1m
    input_series:
      - {series: 'lockstep_backup_age_seconds{instance="a",cluster="A"}', values: '0x10 360+60x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepBackupStale"}', value: 1}]}

  - name: LockstepBackupBaseOverdue
    interval: 1m
    input_series:
      - {series: 'lockstep_backup_base_overdue_seconds{instance="a",cluster="A"}', values: '0x10 21660+60x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepBackupBaseOverdue"}', value: 1}]}

  - name: LockstepBackupUnreadable
    interval: 1m
    input_series:
      - {series: 'lockstep_backup_unreadable{instance="a",cluster="A"}', values: '0x5 1 0x3 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepBackupUnreadable"}', value: 1}]}

  - name: LockstepBackupGap
    interval: 1m
    input_series:
      - {series: 'lockstep_backup_gaps{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 17m, exp_samples: [{labels: '{alertname="LockstepBackupGap"}', value: 1}]}

  - name: LockstepFixOrderPortClosed
    interval: 1m
    input_series:
      - {series: 'lockstep_fix_order_port_listening{instance="a",cluster="A"}', values: '1x10 0x10'}
      - {series: 'lockstep_cluster_takes_commands{instance="a",cluster="A"}', values: '1x20'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepFixOrderPortClosed"}', value: 1}]}

  - name: LockstepFixResendFailed
    interval: 1m
    input_series:
      - {series: 'lockstep_fix_resends_failed_total{instance="a",cluster="A"}', values: '0x10 1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepFixResendFailed"}', value: 1}]}

  - name: LockstepActionPending
    interval: 1m
    input_series:
      - {series: 'lockstep_oldest_pending_action_seconds{instance="a"}', values: '0x10 60+60x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepActionPending"}', value: 1}]}

  - name: LockstepTermsDiffer
    interval: 1m
    input_series:
      - {series: 'lockstep_unequal_terms{instance="a"}', values: '0x9 1x11'}
    promql_expr_test:
      - {expr: *firing, eval_time: 12m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepTermsDiffer"}', value: 1}]}

  - name: LockstepMapEpochsDiffer
    interval: 1m
    input_series:
      - {series: 'lockstep_map_differing_nodes{instance="a"}', values: '0x9 1x11'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepMapEpochsDiffer"}', value: 1}]}

  - name: LockstepFixLogonsRefused
    interval: 1m
    input_series:
      - {series: 'lockstep_fix_logon_failures_total{instance="a",cluster="A",reason="clock"}', values: '0x10 2+2x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepFixLogonsRefused"}', value: 1}]}

  - name: LockstepFixBackPressure
    interval: 1m
    input_series:
      - {series: 'lockstep_fix_back_pressured_total{instance="a",cluster="A"}', values: '0x10 50+50x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepFixBackPressure"}', value: 1}]}

  - name: LockstepFixSlowConsumers
    interval: 1m
    input_series:
      - {series: 'lockstep_fix_slow_consumers_total{instance="a",cluster="A"}', values: '0x10 1+1x10'}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 18m, exp_samples: [{labels: '{alertname="LockstepFixSlowConsumers"}', value: 1}]}
