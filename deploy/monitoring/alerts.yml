# Critical alerts need attention at once, warnings do not. docs/operating/monitor.md explains what to do for each alert.
# All rules select the job "barnabas", because brokers of Apache Kafka have metrics of the same names.
# After a change, run: promtool check rules alerts.yml && promtool test rules alerts-test.yml
groups:
  - name: barnabas
    rules:
      - alert: BarnabasBrokerDown
        expr: up{job="barnabas"} == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Broker {{ $labels.instance }} does not respond."
          description: "Other brokers lead its partitions. If one more broker fails, partitions with three replicas take no writes."

      - alert: BarnabasNotServing
        expr: barnabas_serving{job="barnabas"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Broker {{ $labels.instance }} runs, but does not serve clients."

      - alert: BarnabasPartitionsWithoutLeader
        expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{job="barnabas"}) > 0
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions have no leader."
          description: "Most of their replicas are offline. The partitions recover as soon as a majority is online."

      - alert: BarnabasNoController
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount{job="barnabas"}) < 1
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "There is no controller. Topics and settings cannot be changed."

      - alert: BarnabasTwoControllers
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount{job="barnabas"}) > 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} brokers report that they are the controller. Are two clusters scraped as one?"

      - alert: BarnabasUnderMinIsr
        expr: sum(kafka_server_replicamanager_underminisrpartitioncount{job="barnabas"}) > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions refuse writes with acks=all, because too few replicas are in sync."

      - alert: BarnabasUnderReplicated
        expr: sum(kafka_server_replicamanager_underreplicatedpartitions{job="barnabas"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} partitions are under-replicated."

      - alert: BarnabasBrokerGone
        expr: max(barnabas_balance_gone_brokers{job="barnabas"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} brokers are gone. Start them, or replace and remove them."

      # The other reasons even out loads, which racks of different sizes can keep uneven for good.
      - alert: BarnabasRepairStuck
        expr: max by (reason) (barnabas_balance_stuck{job="barnabas", reason=~"broker-gone|draining|replication-factor|placement|rack|disk-full|leader-rack|stalled"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The balancer cannot make {{ $value }} repairs for the reason {{ $labels.reason }}."

      - alert: BarnabasDamagedLog
        expr: barnabas_damaged_replicas{job="barnabas"} > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Broker {{ $labels.instance }} has {{ $value }} damaged logs. Its events name them."

      # The offsets of GROUP.redelivered only say which dead letters were sent back. No consumer is behind there.
      - alert: BarnabasConsumerLag
        expr: max by (consumergroup, topic) (kafka_consumergroup_lag_seconds{job="barnabas", consumergroup!~".+[.]redelivered"}) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Group {{ $labels.consumergroup }} is {{ $value | humanizeDuration }} behind on {{ $labels.topic }}."

      - alert: BarnabasQueueLag
        expr: max by (group, topic) (barnabas_share_oldest_seconds{job="barnabas"}) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A record in {{ $labels.topic }} has waited for share group {{ $labels.group }} for {{ $value | humanizeDuration }}."

      # The second part covers a counter whose first sample is above 0 already, which increase() does not see.
      # The third covers a group without consumers.
      - alert: BarnabasQueueRecordsExpired
        expr: >-
          sum by (group, topic) (
            increase(barnabas_share_outcomes_total{job="barnabas", outcome="expired"}[15m]) > 0
            or (barnabas_share_outcomes_total{job="barnabas", outcome="expired"} > 0
              unless last_over_time(barnabas_share_outcomes_total{job="barnabas", outcome="expired"}[1h] offset 15m))
            or barnabas_share_expired_offsets{job="barnabas"} > 0)
        labels: { severity: critical }
        annotations:
          summary: "Records in {{ $labels.topic }} were deleted before share group {{ $labels.group }} had finished them."

      - alert: BarnabasQueueRecordsDropped
        expr: >-
          sum by (group, topic) (
            increase(barnabas_share_outcomes_total{job="barnabas", outcome="dropped"}[15m]) > 0
            or (barnabas_share_outcomes_total{job="barnabas", outcome="dropped"} > 0
              unless last_over_time(barnabas_share_outcomes_total{job="barnabas", outcome="dropped"}[1h] offset 15m)))
        labels: { severity: warning }
        annotations:
          summary: "Share group {{ $labels.group }} has dropped records of {{ $labels.topic }} without dead letters."

      - alert: BarnabasQueueRecordsFailed
        expr: max by (group, topic) (barnabas_share_failed_records{job="barnabas"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "In share group {{ $labels.group }}, {{ $value }} records of {{ $labels.topic }} have failed in all their attempts."

      - alert: BarnabasQueueManyFailedRecords
        expr: max by (group, topic) (barnabas_share_failed_ranges{job="barnabas"}) >= 5000
        labels: { severity: critical }
        annotations:
          summary: "Share group {{ $labels.group }} has used half of its room for failed records in a partition of {{ $labels.topic }}."
          description: "The partition waits when that room is full."

      - alert: BarnabasQueueFull
        expr: max by (group, topic) (barnabas_share_partitions_full{job="barnabas"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Share group {{ $labels.group }} takes in no more records in {{ $value }} partitions of {{ $labels.topic }}."

      - alert: BarnabasDeadLettersBlocked
        expr: max by (group, topic) (barnabas_share_partitions_blocked{job="barnabas"}) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Share group {{ $labels.group }} cannot write the dead letters of {{ $labels.topic }}."
          description: "The records are kept. The queue stops when too many of them wait."

      - alert: BarnabasOpenTransaction
        expr: max by (topic) (barnabas_transaction_oldest_seconds{job="barnabas"}) > 600
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "A transaction in {{ $labels.topic }} has been open for {{ $value | humanizeDuration }}."
          description: "Consumers with read_committed wait for it."

      - alert: BarnabasHangingTransaction
        expr: sum(kafka_server_replicamanager_partitionswithlatetransactionscount{job="barnabas"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} partitions have a transaction that no coordinator has ended in time. Consumers with read_committed wait for it."

      - alert: BarnabasStoreUnavailable
        expr: barnabas_store_available{job="barnabas"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Broker {{ $labels.instance }} cannot use the store of tiered topics."

      - alert: BarnabasStoreNotShared
        expr: max(barnabas_store_unshared_brokers{job="barnabas"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The brokers do not see the same store, so they keep all segments of tiered topics."

      - alert: BarnabasUploadsLag
        expr: sum by (topic) (barnabas_remote_lagging_partitions{job="barnabas"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "Segments of {{ $labels.topic }} wait for their upload, and fill the disks."

      - alert: BarnabasRemoteDamaged
        expr: sum by (topic) (barnabas_remote_damaged_partitions{job="barnabas"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Records of {{ $labels.topic }} are missing or damaged in the store."

      - alert: BarnabasMirrorLags
        expr: max by (mirror) (barnabas_mirror_lag_seconds{job="barnabas"}) > 60
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "A forced promotion of the mirror {{ $labels.mirror }} would lose the records of {{ $value | humanizeDuration }}."

      - alert: BarnabasMirrorStopped
        expr: sum by (mirror, topic) (barnabas_mirror_partitions{job="barnabas",state="stopped"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The mirror {{ $labels.mirror }} no longer copies {{ $value }} partitions of {{ $labels.topic }}."

      - alert: BarnabasMirrorWaits
        expr: sum by (mirror) (barnabas_mirror_partitions{job="barnabas",state=~"waiting|promoting"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} partitions of the mirror {{ $labels.mirror }} wait."

      - alert: BarnabasMirrorGroupsLag
        expr: max by (mirror) (barnabas_mirror_groups_age_seconds{job="barnabas"}) > 60
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The mirror {{ $labels.mirror }} does not copy the offsets of all groups."

      - alert: BarnabasRequestsFail
        expr: sum by (instance, api) (rate(barnabas_requests_failed_total{job="barnabas"}[5m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.api }} requests fail because of errors in broker {{ $labels.instance }}. Its log has the reasons."

      - alert: BarnabasSlowProduce
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(barnabas_request_seconds_bucket{job="barnabas", api="Produce"}[5m]))) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "1 % of the writes to broker {{ $labels.instance }} take more than {{ $value | humanizeDuration }}."
