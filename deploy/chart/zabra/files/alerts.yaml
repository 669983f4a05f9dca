# Alerts for Prometheus. List this file under rule_files, and name the job that scrapes one ensemble "zabra".
# For a second ensemble, give the targets of each ensemble a label "namespace". Or copy the file, and replace the name of the job.
# Prometheus before 2.42 refuses this file. For such a version, delete the lines with keep_firing_for, or give the chart
# metrics.rules.keepFiring=false.
groups:
  - name: zabra
    rules:
      # An alert on the metric "finding" takes its id and its severity from "zabra status".
      # It waits three minutes before it ends, because a new leader or a failed scrape leaves a gap in that metric.
      #
      # These findings concern the ensemble, and mostly the leader reports them. The first line of each expression keeps
      # the labels of earlier leaders, such as a zone, for as long as any server reports the finding.
      - alert: ZabraRequestsFail
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id=~"ensemble-stalled|ensemble-no-quorum|ensemble-leaders|access-unreadable"}
        for: 1m
        keep_firing_for: 3m
        annotations:
          summary: 'Requests fail: {{ $labels.id }}. Run zabra status.'
      - alert: ZabraRefusesCreates
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="server-memory-full"}
        keep_firing_for: 3m
        annotations:
          summary: 'The leader''s heap is full, and it refuses what would make the data larger. Give the servers more memory, or delete znodes.'
      - alert: ZabraServerDown
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="server-down"}
        for: 10m
        keep_firing_for: 3m
        annotations:
          summary: 'A member does not answer. zabra status names it.'
      - alert: ZabraOneFailureFromDown
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="ensemble-at-risk"}
        for: 10m
        keep_firing_for: 3m
        annotations:
          summary: 'One more server may not fail.'
      - alert: ZabraHiddenFault
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id=~"ensemble-link|ensemble-failover|backup-unrestorable"}
        for: 15m
        keep_firing_for: 3m
        labels: {about: ensemble, key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'The next failover or restore may fail: {{ $labels.id }}. Run zabra status.'
      - alert: ZabraClientsWouldNotFit
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="capacity-connections"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: 'The other servers could not take the clients of one server. Run zabra status.'
      # An ensemble that has lost its only backup with a machine looks like one that never had a backup.
      - alert: ZabraBackupBehind
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id=~"backup-old|backup-none"}
        for: 2m
        keep_firing_for: 3m
        annotations:
          summary: 'No server has a recent backup. Start the backup, or read its log. If you need none, accept the finding backup-none.'
      - alert: ZabraNeedsAttention
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id=~"server-outside|server-no-member|server-lags|server-late|ensemble-members-differ|ensemble-settings"}
        for: 30m
        keep_firing_for: 3m
        labels: {about: ensemble}
        annotations:
          summary: 'The ensemble has the finding {{ $labels.id }}. Run zabra status.'
      - alert: ZabraZnodeNearlyTooLarge
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="capacity-znode-size"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: 'A znode is near the size limit. Split its data, or raise jute.maxbuffer. "zabra top" has the details.'
      - alert: ZabraChildListNearlyTooLong
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="capacity-child-list"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: 'A list of children nearly fills the default buffer of a Java client. Delete children, or use more parents. "zabra top" has the details.'
      - alert: ZabraSequenceNearlyUsedUp
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="capacity-sequence-counter"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: 'A parent has used most of its sequence numbers. Use a new parent. "zabra top" has the details.'
      - alert: ZabraSessionHasManyEphemerals
        expr: >-
          max without (instance, pod) (max_over_time(finding{job="zabra"}[1d]))
          and on (namespace, id) finding{job="zabra", id="capacity-session-ephemerals"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: 'A session has nearly more ephemerals than ZooKeeper could delete with it. Use more sessions. "zabra top" has the details.'
      # Each server reports these findings about itself.
      - alert: ZabraServerNotServing
        expr: finding{job="zabra", id="server-not-serving"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} serves no clients.'
      - alert: ZabraMembersContradict
        expr: finding{job="zabra", id="ensemble-contradiction"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} and another server disagree about who is who, so writes can be lost. Run zabra status.'
      - alert: ZabraHiddenFault
        expr: finding{job="zabra", id=~"restart-fails|server-disk-fails"}
        for: 15m
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'The next failover, restart or restore may fail: {{ or $labels.pod $labels.instance }} has found {{ $labels.id }}. Run zabra status.'
      - alert: ZabraRestartUntested
        expr: finding{job="zabra", id=~"restart-differs|restart-unknown"}
        for: 1h
        keep_firing_for: 3m
        annotations:
          summary: 'The files of {{ or $labels.pod $labels.instance }} have changed since its start. Run zabra status.'
      - alert: ZabraTurnsClientsAway
        expr: finding{job="zabra", id="server-tls-crowd"}
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} gets more TLS handshakes than it can finish. Run zabra status.'
      - alert: ZabraDiskHangs
        expr: finding{job="zabra", id="server-disk-slow"}
        for: 20s
        keep_firing_for: 3m
        annotations:
          summary: 'The log of {{ or $labels.pod $labels.instance }} waits for the disk.'
      - alert: ZabraDataDiffers
        expr: finding{job="zabra", id="server-digest"}
        keep_firing_for: 3m
        annotations:
          summary: 'The data of {{ or $labels.pod $labels.instance }} has differed from the leader''s.'
      - alert: ZabraDamagedFiles
        expr: finding{job="zabra", id="server-damaged"}
        keep_firing_for: 3m
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} has found damaged data files. Its log names them. Check its volume.'
      - alert: ZabraDamageNotRepaired
        expr: finding{job="zabra", id=~"server-damaged|server-log-missing"} and ignoring (id, severity) damage_unrepaired{job="zabra"} > 0
        for: 15m
        keep_firing_for: 3m
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} cannot replace its damaged data. It needs a leader and a working volume.'
      - alert: ZabraNeedsAttention
        expr: finding{job="zabra", id=~"server-log-missing|server-log-lost|saved-copy|access-ignored"}
        for: 30m
        keep_firing_for: 3m
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} has found {{ $labels.id }}. Run zabra status.'
      - alert: ZabraSessionHasManyWatches
        expr: finding{job="zabra", id="capacity-session-watches"}
        for: 5m
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'A session on {{ or $labels.pod $labels.instance }} has nearly more watches than one request can restore. Use fewer watches. "zabra top" has the details.'
      - alert: ZabraTenantNearLimit
        expr: finding{job="zabra", id=~"capacity-tenant-ephemerals|capacity-tenant-watches"}
        for: 5m
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'A tenant on {{ or $labels.pod $labels.instance }} is near its limit of ephemerals or watches. Remove some, or raise the limit. "zabra top" has the details.'
      - alert: ZabraWatchMemoryNearlyFull
        expr: finding{job="zabra", id="capacity-watch-memory"}
        for: 5m
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} will soon refuse watches. Remove some, or give it more memory. "zabra top" has the details.'
      - alert: ZabraTreeMemoryNearlyFull
        expr: finding{job="zabra", id="capacity-tree-memory"}
        for: 5m
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'The tree takes most of its memory on {{ or $labels.pod $labels.instance }}. Delete znodes, or give it more memory.'
      - alert: ZabraHeapNearlyFull
        expr: finding{job="zabra", id="capacity-tree-memory"} and ignoring (id, severity) memory_stored_ratio{job="zabra"} > 0.85
        for: 5m
        keep_firing_for: 3m
        annotations:
          summary: 'The heap of {{ or $labels.pod $labels.instance }} is nearly full, and it will soon refuse creates. Give it more memory.'
      - alert: ZabraDiskNearlyFull
        expr: finding{job="zabra", id="capacity-disk"}
        for: 5m
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'A volume of {{ or $labels.pod $labels.instance }} is too small for the snapshots and logs that the server must keep. Enlarge it, or move other files away.'
      # An alert ends when its severity changes. So the warning stays, and the critical alert joins it.
      - alert: ZabraCertificateExpiresSoon
        expr: max without (severity) (finding{job="zabra", id="capacity-certificate"})
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning, key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'A certificate or an authority of {{ or $labels.pod $labels.instance }} expires soon, or has expired. zabra status has the details.'
      - alert: ZabraCertificateExpiresSoon
        expr: finding{job="zabra", id="capacity-certificate", severity="critical"}
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'A certificate or an authority of {{ or $labels.pod $labels.instance }} has expired. Renew it.'
      - alert: ZabraClientCannotReconnect
        expr: finding{job="zabra", id=~"capacity-client-certificate|capacity-client-refused"}
        for: 5m
        keep_firing_for: 3m
        labels: {key: '{{ $labels.id | reReplaceAll "^capacity-" "" | reReplaceAll "-" "_" }}'}
        annotations:
          summary: 'A client of {{ or $labels.pod $labels.instance }} may be unable to connect again. zabra top --view capacity names it.'
      # A server serves only while a leader has a quorum, also if Prometheus cannot reach that leader.
      # The labels come from the ensemble's targets, which may have vanished with their pods.
      - alert: ZabraNoLeader
        expr: >-
          (max without (instance, pod) (max_over_time(up{job="zabra"}[1h])) or absent_over_time(up{job="zabra"}[1h]))
          unless on (namespace) (is_leader{job="zabra"} > 0 or is_serving{job="zabra"} > 0)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'No server that Prometheus reaches leads or serves, so probably nobody can write.'
      - alert: ZabraScrapeFails
        expr: up{job="zabra"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus cannot read the metrics of {{ or $labels.pod $labels.instance }}, so it misses the alerts of that server.'
      # The status keeps no history of counters.
      - alert: ZabraElections
        expr: increase(looking_count{job="zabra"}[15m]) > 4
        labels: {severity: warning}
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} keeps looking for a leader.'
      - alert: ZabraSlowDisk
        expr: rate(fsynctime_sum{job="zabra"}[5m]) / rate(fsynctime_count{job="zabra"}[5m]) > 100
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Syncs of {{ or $labels.pod $labels.instance }} take more than 100 ms.'
      - alert: ZabraLeaderDiskTooSlow
        expr: increase(slow_disk_handover_count{job="zabra"}[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} stepped down as the leader because of its disk.'
      - alert: ZabraSnapshotFails
        expr: increase(snapshot_error_count{job="zabra"}[1h]) + increase(snapshots_given_up_count{job="zabra"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} could not finish a snapshot. Its log says why.'
      - alert: ZabraRefusesConnections
        expr: increase(connection_rejected{job="zabra"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} has refused connections beyond a limit. Its log names the limit.'
      - alert: ZabraDamagedFiles
        expr: set_aside_files{job="zabra"} + damaged_snapshots_count{job="zabra"} > 0 unless ignoring (id, severity) finding{job="zabra", id="server-damaged"}
        labels: {severity: warning}
        annotations:
          summary: '{{ or $labels.pod $labels.instance }} has replaced damaged data files. Its log names them. Check its volume.'
