apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: barnabas
  labels: { app.kubernetes.io/name: barnabas }
spec:
  serviceName: barnabas-headless
  replicas: 3
  # All voters must be online to create the cluster, and a majority to start it again. So pods must not wait for each
  # other.
  podManagementPolicy: Parallel
  # An upgrade restarts one pod after the other, and waits until each is ready. It does not wait for a pod that was down
  # before, and ignores the disruption budget. So all pods must be ready BEFORE you change this file or the image.
  updateStrategy: { type: RollingUpdate }
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: barnabas }
  template:
    metadata:
      labels: { app.kubernetes.io/name: barnabas }
    spec:
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets variables for each Service of the namespace. A Service named barnabas-kafka would set
      # BARNABAS_KAFKA_PORT.
      enableServiceLinks: false
      # After SIGTERM, a broker needs up to nine seconds to hand over its leaderships and to flush its logs.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # Runs each broker on another node. Otherwise the loss of one node could stop two of three brokers, and with them
      # all majorities. Remove this for a trial with fewer nodes.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: barnabas }
      # Spreads the brokers over zones, if there are several.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: barnabas }
      containers:
        - name: barnabas
          # kustomization.yaml sets the registry and the version.
          image: barnabas
          imagePullPolicy: IfNotPresent
          args: ["start", "--config", "/etc/barnabas/node.conf"]
          env:
            # The broker's id follows from the pod's number, see deploy/docker/entrypoint.
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: POD_NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            # Change this if your cluster's DNS has another domain.
            - name: CLUSTER_DOMAIN
              value: cluster.local
            - name: BARNABAS_CLUSTER_HOST
              value: $(POD_NAME).barnabas-headless.$(POD_NAMESPACE).svc.$(CLUSTER_DOMAIN)
            # Kubernetes 1.35 and newer copy this label from the node. Without it, the broker has no rack.
            - name: BARNABAS_RACK
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
            # All addresses, because `kubectl port-forward` and `kubectl exec` use the loopback address.
            - name: BARNABAS_MANAGEMENT_HOST
              value: 0.0.0.0
            - name: BARNABAS_MANAGEMENT_PASSWORD
              valueFrom: { secretKeyRef: { name: barnabas-management, key: password } }
          ports:
            - { name: kafka, containerPort: 9092 }
            - { name: management, containerPort: 8558 }
            - { name: cluster, containerPort: 25520 }
            - { name: replication, containerPort: 25521 }
          # Recovery reads the unflushed part of the logs, which is limited. A pod that is killed meanwhile starts over.
          startupProbe:
            exec: { command: ["/opt/barnabas/bin/health", "--alive"] }
            periodSeconds: 5
            timeoutSeconds: 6
            failureThreshold: 60
          readinessProbe:
            exec: { command: ["/opt/barnabas/bin/health"] }
            periodSeconds: 5
            timeoutSeconds: 6
            failureThreshold: 2
          # A broker that is not ready may be waiting for others, so it must not be killed for this.
          livenessProbe:
            exec: { command: ["/opt/barnabas/bin/health", "--alive"] }
            periodSeconds: 10
            timeoutSeconds: 6
            failureThreshold: 6
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: ["ALL"] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/barnabas }
            - { name: config, mountPath: /etc/barnabas }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: config
          configMap: { name: barnabas }
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests: { storage: 50Gi }
