# Three nodes and an Auth service; README.md has the commands.
apiVersion: v1
kind: Service
metadata: {name: lockstep}
spec:
  # The members' host names: lockstep-0.lockstep and so on. Members must be able to resolve each other before any of them is ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: lockstep}
  ports: [{name: http, port: 8080}]
---
# For clients. Routes to the leader, because only the leader reports ready.
apiVersion: v1
kind: Service
metadata: {name: lockstep-leader}
spec:
  selector: {app: lockstep}
  ports: [{name: http, port: 8080}, {name: binary, port: 9001}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lockstep}
spec:
  serviceName: lockstep
  replicas: 3
  selector: {matchLabels: {app: lockstep}}
  podManagementPolicy: Parallel
  # `lockstep cluster upgrade` says which pod to delete next: the cluster always needs two of its three nodes.
  updateStrategy: {type: OnDelete}
  template:
    metadata: {labels: {app: lockstep}}
    spec:
      terminationGracePeriodSeconds: 30 # the leader hands over before it exits
      # Without OnRootMismatch, each mount makes every file group-writable, and Lockstep rejects such a master.key.
      securityContext: {runAsNonRoot: true, runAsUser: 900, runAsGroup: 900, fsGroup: 900, fsGroupChangePolicy: OnRootMismatch}
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: lockstep}}}
      # The kubelet still widens the modes if the volume's root has changed, for example after a copy to a new volume.
      initContainers:
        - name: key-mode
          image: lockstep
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'for key in /var/lib/lockstep/data/master.key*; do [ ! -e "$key" ] || chmod 600 "$key"; done']
          volumeMounts: [{name: data, mountPath: /var/lib/lockstep}]
      containers:
        - name: node
          image: lockstep
          imagePullPolicy: IfNotPresent
          args: [node, --config, /etc/lockstep/node.toml]
          ports: [{name: http, containerPort: 8080}, {name: binary, containerPort: 9001}]
          resources: {requests: {cpu: "2", memory: 2Gi}, limits: {memory: 8Gi}}
          # Not /healthz: a node may replay its log, copy another node or wait for a majority for any length of time.
          startupProbe: {tcpSocket: {port: http}, periodSeconds: 5, failureThreshold: 720}
          livenessProbe: {tcpSocket: {port: http}, periodSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /leaderz, port: http}, periodSeconds: 1, failureThreshold: 1}
          volumeMounts:
            - {name: data, mountPath: /var/lib/lockstep}
            - {name: shm, mountPath: /dev/shm}
            - {name: settings, mountPath: /etc/lockstep/node.toml, subPath: node.toml}
            - {name: secret, mountPath: /run/lockstep}
      volumes:
        - {name: shm, emptyDir: {medium: Memory, sizeLimit: 256Mi}}
        - {name: settings, configMap: {name: lockstep}}
        - {name: secret, secret: {secretName: lockstep, defaultMode: 0440}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: lockstep-auth}
spec:
  selector: {app: lockstep-auth}
  ports: [{port: 8070}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lockstep-auth}
spec:
  serviceName: lockstep-auth
  selector: {matchLabels: {app: lockstep-auth}}
  template:
    metadata: {labels: {app: lockstep-auth}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: lockstep-auth}}}
      securityContext: {runAsNonRoot: true, runAsUser: 900, runAsGroup: 900, fsGroup: 900, fsGroupChangePolicy: OnRootMismatch}
      automountServiceAccountToken: false
      initContainers:
        - name: key-mode
          image: lockstep
          imagePullPolicy: IfNotPresent
          command: [sh, -c, 'for key in /var/lib/lockstep/auth/master.key*; do [ ! -e "$key" ] || chmod 600 "$key"; done']
          volumeMounts: [{name: data, mountPath: /var/lib/lockstep}]
      containers:
        - name: auth
          image: lockstep
          imagePullPolicy: IfNotPresent
          args: [auth, --data, /var/lib/lockstep/auth, serve, --listen, ":8070", --feed-secret, /run/lockstep/feed.secret,
                 --changes-per-hour, "1000", --disk-reserve-mib, "1024", --require-signed-routes, --separate-duties, --internal-addresses, 127.0.0.1]
          # Puts users and keys into the nodes' log. Without this secret they are in SQLite, and only one replica may run.
          envFrom: [{secretRef: {name: lockstep-auth, optional: true}}]
          # A pod without requests is the first to be evicted when memory is short.
          resources: {requests: {cpu: 250m, memory: 256Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 8070}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /var/lib/lockstep}, {name: secret, mountPath: /run/lockstep}]
      volumes: [{name: secret, secret: {secretName: lockstep, defaultMode: 0440}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
