# Three members of Concord, each with a disk of its own. First its secret, then this file:
#   kubectl create secret generic concord --from-literal=root-token="ccd_$(openssl rand -base64 32 | tr '/+' '_-' | tr -d '=')"
#   kubectl apply -f deploy/kubernetes/concord.yaml
# Inside of the cluster it is http://concord:4000.
apiVersion: v1
kind: Service
metadata:
  name: concord
  labels: {app.kubernetes.io/name: concord}
spec:
  selector: {app.kubernetes.io/name: concord}
  ports:
    - {name: http, port: 4000, targetPort: http}
---
# Every address of this name is a member: that is how they find each other, before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: concord-members
  labels: {app.kubernetes.io/name: concord}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: concord}
  ports:
    - {name: raft, port: 7000, targetPort: raft}
    - {name: metrics, port: 9568, targetPort: metrics}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: concord
  labels: {app.kubernetes.io/name: concord}
automountServiceAccountToken: false
---
# A majority of three is two: one may be away at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: concord
  labels: {app.kubernetes.io/name: concord}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: concord}
---
# Clients come to HTTP and gRPC; to Raft come members alone, and to metrics, which need no token,
# Prometheus by the label that its charts give it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: concord
  labels: {app.kubernetes.io/name: concord}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: concord}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {protocol: TCP, port: http}
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: concord}
      ports:
        - {protocol: TCP, port: raft}
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels: {app.kubernetes.io/name: prometheus}
      ports:
        - {protocol: TCP, port: metrics}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: concord
  labels: {app.kubernetes.io/name: concord}
spec:
  serviceName: concord-members
  replicas: 3
  # Members wait for each other, so none may wait for another to be ready.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {app.kubernetes.io/name: concord}
  template:
    metadata:
      labels: {app.kubernetes.io/name: concord}
    spec:
      serviceAccountName: concord
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: concord}
      containers:
        - name: concord
          image: concord:0.1.0
          ports:
            - {name: http, containerPort: 4000}
            - {name: raft, containerPort: 7000}
            - {name: metrics, containerPort: 9568}
          env:
            - name: CONCORD_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: CONCORD_RAFT_ADVERTISE, value: "$(CONCORD_NODE_ID).concord-members:7000"}
            - {name: CONCORD_CLUSTER_DISCOVERY, value: dns}
            - {name: CONCORD_CLUSTER_DNS_NAME, value: "concord-members:7000"}
            - {name: CONCORD_CLUSTER_BOOTSTRAP_EXPECT, value: "3"}
            - {name: CONCORD_METRICS_HOST, value: 0.0.0.0}
            - {name: CONCORD_AUTH_ENABLED, value: "true"}
            - name: CONCORD_ROOT_TOKEN
              valueFrom:
                secretKeyRef: {name: concord, key: root-token}
          # It is taken out of the service while it still answers: else clients that have not heard of
          # it yet are refused.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          # A member opens HTTP when it has a cluster. It waits as long as it takes for the others to
          # form one, or to be added to one, and starting it anew helps with neither: a day.
          startupProbe:
            httpGet: {path: /api/v1/health/live, port: http}
            periodSeconds: 1
            failureThreshold: 86400
          # Probes are answered also while the server has all the connections that it may have.
          livenessProbe:
            httpGet: {path: /api/v1/health/live, port: http}
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /api/v1/health/ready, port: http}
            periodSeconds: 2
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
