# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 10s
tests:
  - interval: 10s
    input_series:
      - series: up{job="barnabas",instance="one"}
        values: "1x3 0x10"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="barnabas",instance="one"}
        values: "1x3 _x10"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="barnabas",instance="two"}
        values: "0x3 1x10"
      - series: kafka_server_replicamanager_underminisrpartitioncount{job="barnabas",instance="two"}
        values: "0x13"
    alert_rule_test:
      - eval_time: 20s
        alertname: BarnabasBrokerDown
      - eval_time: 80s
        alertname: BarnabasBrokerDown
        exp_alerts:
          - exp_labels: { severity: critical, job: barnabas, instance: one }
            exp_annotations:
              summary: "Broker one does not respond."
              description: "Other brokers lead its partitions. If one more broker fails, partitions with three replicas take no writes."
      - eval_time: 120s
        alertname: BarnabasNoController
      - eval_time: 120s
        alertname: BarnabasUnderMinIsr
  - interval: 10s
    input_series:
      - series: barnabas_damaged_replicas{job="barnabas",instance="one"}
        values: "0x3 2x20"
    alert_rule_test:
      - eval_time: 30s
        alertname: BarnabasDamagedLog
      - eval_time: 2m
        alertname: BarnabasDamagedLog
        exp_alerts:
          - exp_labels: { severity: warning, job: barnabas, instance: one }
            exp_annotations: { summary: "Broker one has 2 damaged logs. Its events name them." }
  - interval: 10s
    input_series:
      - series: kafka_consumergroup_lag_seconds{job="barnabas",consumergroup="billing",topic="orders",partition="0"}
        values: "400x60"
    alert_rule_test:
      - eval_time: 6m
        alertname: BarnabasConsumerLag
        exp_alerts:
          - exp_labels: { severity: warning, consumergroup: billing, topic: orders }
            exp_annotations: { summary: "Group billing is 6m 40s behind on orders." }
  - interval: 10s
    input_series:
      - series: barnabas_transaction_oldest_seconds{job="barnabas",topic="orders"}
        values: "580+10x30"
    alert_rule_test:
      - eval_time: 1m
        alertname: BarnabasOpenTransaction
      - eval_time: 2m
        alertname: BarnabasOpenTransaction
        exp_alerts:
          - exp_labels: { severity: warning, topic: orders }
            exp_annotations:
              summary: "A transaction in orders has been open for 11m 40s."
              description: "Consumers with read_committed wait for it."
  - interval: 10s
    input_series:
      - series: kafka_server_replicamanager_partitionswithlatetransactionscount{job="barnabas",instance="one"}
        values: "0x6 2x20"
      - series: kafka_server_replicamanager_partitionswithlatetransactionscount{job="barnabas",instance="two"}
        values: "0x6 1x10 0x10"
    alert_rule_test:
      - eval_time: 2m
        alertname: BarnabasHangingTransaction
      - eval_time: 2m20s
        alertname: BarnabasHangingTransaction
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "3 partitions have a transaction that no coordinator has ended in time. Consumers with read_committed wait for it."
  - interval: 10s
    input_series:
      - series: barnabas_serving{job="barnabas",instance="one"}
        values: "1x6 0x20"
      - series: kafka_controller_kafkacontroller_offlinepartitionscount{job="barnabas",instance="one"}
        values: "0x6 3x20"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="barnabas",instance="one"}
        values: "1x30"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="barnabas",instance="two"}
        values: "0x6 1x20"
      - series: kafka_server_replicamanager_underreplicatedpartitions{job="barnabas",instance="one"}
        values: "0x6 5x40"
    alert_rule_test:
      - eval_time: 1m
        alertname: BarnabasPartitionsWithoutLeader
      - eval_time: 1m30s
        alertname: BarnabasPartitionsWithoutLeader
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "3 partitions have no leader."
              description: "Most of their replicas are offline. The partitions recover as soon as a majority is online."
      - eval_time: 2m
        alertname: BarnabasNotServing
      - eval_time: 2m20s
        alertname: BarnabasNotServing
        exp_alerts:
          - exp_labels: { severity: critical, job: barnabas, instance: one }
            exp_annotations: { summary: "Broker one runs, but does not serve clients." }
      - eval_time: 2m
        alertname: BarnabasTwoControllers
      - eval_time: 2m20s
        alertname: BarnabasTwoControllers
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: "2 brokers report that they are the controller. Are two clusters scraped as one?" }
      - eval_time: 6m
        alertname: BarnabasUnderReplicated
      - eval_time: 6m20s
        alertname: BarnabasUnderReplicated
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: "5 partitions are under-replicated." }
  - interval: 10s
    input_series:
      - series: kafka_server_replicamanager_underminisrpartitioncount{job="barnabas",instance="one"}
        values: "0x6 4x20"
      - series: barnabas_requests_failed_total{job="barnabas",instance="one",api="Fetch"}
        values: "0x6 1+1x60"
      - series: barnabas_request_seconds_bucket{job="barnabas",instance="one",api="Produce",le="0.5"}
        values: "0+90x70"
      - series: barnabas_request_seconds_bucket{job="barnabas",instance="one",api="Produce",le="1"}
        values: "0+100x70"
      - series: barnabas_request_seconds_bucket{job="barnabas",instance="one",api="Produce",le="+Inf"}
        values: "0+100x70"
    alert_rule_test:
      - eval_time: 1m50s
        alertname: BarnabasUnderMinIsr
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: "4 partitions refuse writes with acks=all, because too few replicas are in sync." }
      - eval_time: 1m
        alertname: BarnabasRequestsFail
      - eval_time: 7m
        alertname: BarnabasRequestsFail
        exp_alerts:
          - exp_labels: { severity: warning, instance: one, api: Fetch }
            exp_annotations: { summary: "Fetch requests fail because of errors in broker one. Its log has the reasons." }
      - eval_time: 7m
        alertname: BarnabasSlowProduce
        exp_alerts:
          - exp_labels: { severity: warning, instance: one }
            exp_annotations: { summary: "1 % of the writes to broker one take more than 950ms." }
  - interval: 10s
    input_series:
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="barnabas",instance="one"}
        values: "1x6 0x20"
    alert_rule_test:
      - eval_time: 1m10s
        alertname: BarnabasNoController
      - eval_time: 1m40s
        alertname: BarnabasNoController
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: "There is no controller. Topics and settings cannot be changed." }
  # During a migration, Prometheus also scrapes Apache Kafka.
  - interval: 10s
    input_series:
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="barnabas",instance="one"}
        values: "1x20"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="kafka",instance="other"}
        values: "1x20"
    alert_rule_test:
      - eval_time: 2m
        alertname: BarnabasTwoControllers
  # Share groups.
  - interval: 1m
    input_series:
      - series: barnabas_share_oldest_seconds{job="barnabas",instance="one",group="mailers",topic="mails"}
        values: "0 0 600x20"
      - series: barnabas_share_partitions_full{job="barnabas",instance="one",group="mailers",topic="mails"}
        values: "0 1 0 2x20"
      - series: barnabas_share_partitions_blocked{job="barnabas",instance="one",group="mailers",topic="mails"}
        values: "0 1 0 1x20"
      - series: barnabas_share_outcomes_total{job="barnabas",instance="one",group="mailers",topic="mails",outcome="expired"}
        values: "0x9 7x50"
      - series: barnabas_share_outcomes_total{job="barnabas",instance="two",group="late",topic="mails",outcome="expired"}
        values: "_x30 5x30"
      - series: kafka_consumergroup_lag_seconds{job="barnabas",instance="one",consumergroup="mailers.redelivered",topic="dlq.mails"}
        values: "600x20"
    alert_rule_test:
      - eval_time: 10m
        alertname: BarnabasConsumerLag
      - eval_time: 6m
        alertname: BarnabasQueueLag
      - eval_time: 8m
        alertname: BarnabasQueueLag
        exp_alerts:
          - exp_labels: { severity: warning, group: mailers, topic: mails }
            exp_annotations: { summary: "A record in mails has waited for share group mailers for 10m 0s." }
      - eval_time: 7m
        alertname: BarnabasQueueFull
      - eval_time: 9m
        alertname: BarnabasQueueFull
        exp_alerts:
          - exp_labels: { severity: warning, group: mailers, topic: mails }
            exp_annotations: { summary: "Share group mailers takes in no more records in 2 partitions of mails." }
      - eval_time: 4m
        alertname: BarnabasDeadLettersBlocked
      - eval_time: 6m
        alertname: BarnabasDeadLettersBlocked
        exp_alerts:
          - exp_labels: { severity: warning, group: mailers, topic: mails }
            exp_annotations:
              summary: "Share group mailers cannot write the dead letters of mails."
              description: "The records are kept. The queue stops when too many of them wait."
      - eval_time: 8m
        alertname: BarnabasQueueRecordsExpired
      - eval_time: 11m
        alertname: BarnabasQueueRecordsExpired
        exp_alerts:
          - exp_labels: { severity: critical, group: mailers, topic: mails }
            exp_annotations: { summary: "Records in mails were deleted before share group mailers had finished them." }
      - eval_time: 32m
        alertname: BarnabasQueueRecordsExpired
        exp_alerts:
          - exp_labels: { severity: critical, group: late, topic: mails }
            exp_annotations: { summary: "Records in mails were deleted before share group late had finished them." }
      - eval_time: 50m
        alertname: BarnabasQueueRecordsExpired
  - interval: 1m
    input_series:
      - series: barnabas_share_expired_offsets{job="barnabas",instance="one",group="idle",topic="mails"}
        values: "0 0 9x5"
    alert_rule_test:
      - eval_time: 1m
        alertname: BarnabasQueueRecordsExpired
      - eval_time: 3m
        alertname: BarnabasQueueRecordsExpired
        exp_alerts:
          - exp_labels: { severity: critical, group: idle, topic: mails }
            exp_annotations: { summary: "Records in mails were deleted before share group idle had finished them." }
  - interval: 1m
    input_series:
      - series: barnabas_share_outcomes_total{job="barnabas",instance="one",group="mailers",topic="mails",outcome="dropped"}
        values: "0 0 50x30"
      - series: barnabas_share_failed_records{job="barnabas",instance="one",group="mailers",topic="mails"}
        values: "0 0 20 5000x20"
      - series: barnabas_share_failed_ranges{job="barnabas",instance="one",group="mailers",topic="mails"}
        values: "0 0 1 5000x20"
    alert_rule_test:
      - eval_time: 1m
        alertname: BarnabasQueueRecordsFailed
      - eval_time: 2m
        alertname: BarnabasQueueRecordsFailed
        exp_alerts:
          - exp_labels: { severity: warning, group: mailers, topic: mails }
            exp_annotations: { summary: "In share group mailers, 20 records of mails have failed in all their attempts." }
      - eval_time: 2m
        alertname: BarnabasQueueManyFailedRecords
      - eval_time: 3m
        alertname: BarnabasQueueManyFailedRecords
        exp_alerts:
          - exp_labels: { severity: critical, group: mailers, topic: mails }
            exp_annotations:
              summary: "Share group mailers has used half of its room for failed records in a partition of mails."
              description: "The partition waits when that room is full."
      - eval_time: 1m
        alertname: BarnabasQueueRecordsDropped
      - eval_time: 3m
        alertname: BarnabasQueueRecordsDropped
        exp_alerts:
          - exp_labels: { severity: warning, group: mailers, topic: mails }
            exp_annotations: { summary: "Share group mailers has dropped records of mails without dead letters." }
      - eval_time: 25m
        alertname: BarnabasQueueRecordsDropped
  - interval: 1m
    input_series:
      - series: barnabas_balance_gone_brokers{job="barnabas",instance="one"}
        values: "0 0 1x20"
      - series: barnabas_balance_stuck{job="barnabas",instance="one",reason="broker-gone"}
        values: "0 0 4x20"
      - series: barnabas_balance_stuck{job="barnabas",instance="one",reason="replica-count"}
        values: "1x22"
    alert_rule_test:
      - eval_time: 1m
        alertname: BarnabasBrokerGone
      - eval_time: 4m
        alertname: BarnabasBrokerGone
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: "1 brokers are gone. Start them, or replace and remove them." }
      - eval_time: 16m
        alertname: BarnabasRepairStuck
      - eval_time: 18m
        alertname: BarnabasRepairStuck
        exp_alerts:
          - exp_labels: { severity: warning, reason: broker-gone }
            exp_annotations: { summary: "The balancer cannot make 4 repairs for the reason broker-gone." }
  - interval: 1m
    input_series:
      - series: barnabas_store_available{job="barnabas",instance="one"}
        values: "1 0x40"
      - series: barnabas_store_unshared_brokers{job="barnabas",instance="one"}
        values: "0 1x40"
      - series: barnabas_remote_lagging_partitions{job="barnabas",instance="one",topic="logs"}
        values: "0 1x40"
      - series: barnabas_remote_damaged_partitions{job="barnabas",instance="one",topic="logs"}
        values: "0 1x40"
    alert_rule_test:
      - eval_time: 5m
        alertname: BarnabasStoreUnavailable
      - eval_time: 32m
        alertname: BarnabasStoreUnavailable
        exp_alerts:
          - exp_labels: { severity: warning, instance: one, job: barnabas }
            exp_annotations: { summary: "Broker one cannot use the store of tiered topics." }
      - eval_time: 15m
        alertname: BarnabasStoreNotShared
      - eval_time: 32m
        alertname: BarnabasStoreNotShared
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: "The brokers do not see the same store, so they keep all segments of tiered topics." }
      - eval_time: 30m
        alertname: BarnabasUploadsLag
      - eval_time: 32m
        alertname: BarnabasUploadsLag
        exp_alerts:
          - exp_labels: { severity: warning, topic: logs }
            exp_annotations: { summary: "Segments of logs wait for their upload, and fill the disks." }
      - eval_time: 1m
        alertname: BarnabasRemoteDamaged
      - eval_time: 32m
        alertname: BarnabasRemoteDamaged
        exp_alerts:
          - exp_labels: { severity: critical, topic: logs }
            exp_annotations: { summary: "Records of logs are missing or damaged in the store." }
  - interval: 1m
    input_series:
      - series: barnabas_mirror_lag_seconds{job="barnabas",instance="one",mirror="main",topic="orders"}
        values: "0+60x10"
      - series: barnabas_mirror_groups_age_seconds{job="barnabas",instance="one",mirror="main"}
        values: "0+60x10"
      - series: barnabas_mirror_partitions{job="barnabas",instance="one",mirror="main",topic="orders",state="stopped"}
        values: "0 2x10"
      - series: barnabas_mirror_partitions{job="barnabas",instance="one",mirror="main",topic="orders",state="waiting"}
        values: "0 3x10"
    alert_rule_test:
      - eval_time: 3m
        alertname: BarnabasMirrorLags
      - eval_time: 5m
        alertname: BarnabasMirrorLags
        exp_alerts:
          - exp_labels: { severity: warning, mirror: main }
            exp_annotations: { summary: "A forced promotion of the mirror main would lose the records of 5m 0s." }
      - eval_time: 3m
        alertname: BarnabasMirrorGroupsLag
      - eval_time: 5m
        alertname: BarnabasMirrorGroupsLag
        exp_alerts:
          - exp_labels: { severity: warning, mirror: main }
            exp_annotations: { summary: "The mirror main does not copy the offsets of all groups." }
      - eval_time: 1m
        alertname: BarnabasMirrorStopped
      - eval_time: 3m
        alertname: BarnabasMirrorStopped
        exp_alerts:
          - exp_labels: { severity: critical, mirror: main, topic: orders }
            exp_annotations: { summary: "The mirror main no longer copies 2 partitions of orders." }
      - eval_time: 5m
        alertname: BarnabasMirrorWaits
      - eval_time: 7m
        alertname: BarnabasMirrorWaits
        exp_alerts:
          - exp_labels: { severity: warning, mirror: main }
            exp_annotations: { summary: "3 partitions of the mirror main wait." }
