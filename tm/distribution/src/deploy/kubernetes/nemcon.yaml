# A group of three nodes on three machines, in three zones if possible, with a volume each.
#
# Build the image with deploy/container/Containerfile, push it to your registry, and write its name into this file.
# Then create the certificates and credentials, and the nodes:
#
#   nemcon init --kubernetes --namespace NAMESPACE
#   kubectl -n NAMESPACE apply -f nemcon-setup/kubernetes
#   kubectl -n NAMESPACE apply -f nemcon.yaml
#   kubectl -n NAMESPACE exec nemcon-0 -- nemcon group found    # once, when all three pods are running
#
# To upgrade, change the StatefulSet and then restart the nodes. A change alone restarts none of them:
#
#   kubectl -n NAMESPACE set image statefulset/nemcon node=nemcon:NEW
#   sh restart-nodes.sh NAMESPACE
#
# Applications in every namespace reach the nodes at nemcon-0.nemcon.NAMESPACE.svc:7650 and so on. For the console run
# 'kubectl -n NAMESPACE port-forward nemcon-0 7660', open https://localhost:7660, and log in with an operator's secret.
apiVersion: v1
kind: ConfigMap
metadata:
  name: nemcon-defaults
data:
  # What follows a pod's name in its address. 'nemcon init --namespace' overrides it in the ConfigMap nemcon. The log
  # identifies the nodes by their addresses, so never change it for an existing group.
  SERVICE_DOMAIN: nemcon
---
apiVersion: v1
kind: Service
metadata:
  name: nemcon
spec:
  clusterIP: None
  publishNotReadyAddresses: true # nodes connect to each other before they are ready
  selector:
    app: nemcon
  ports:
    - name: nemcon
      port: 7650
    - name: http
      port: 7660
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nemcon
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: nemcon
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: nemcon
spec:
  serviceName: nemcon
  replicas: 3
  podManagementPolicy: Parallel # no pod is ready before all have run, because a new group needs all voters
  updateStrategy:
    # A rolling update of parallel pods would stop a node while another one is down, and it ignores the disruption budget.
    type: OnDelete
  selector:
    matchLabels:
      app: nemcon
  template:
    metadata:
      labels:
        app: nemcon
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: nemcon
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          # DoNotSchedule enforces it, but starts no pod on machines without a zone label.
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: nemcon
      containers:
        - name: node
          image: nemcon:0.1.0
          args: [server]
          envFrom: # the later one takes precedence
            - configMapRef:
                name: nemcon-defaults
            - configMapRef: # further settings, which 'nemcon init --kubernetes' writes
                name: nemcon
                optional: true
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NEMCON_NODE_LISTEN
              value: 0.0.0.0:7650
            - name: NEMCON_NODE_ADDRESS
              value: $(POD).$(SERVICE_DOMAIN):7650
            - name: NEMCON_GROUP_NODES
              value: nemcon-0.$(SERVICE_DOMAIN):7650,nemcon-1.$(SERVICE_DOMAIN):7650,nemcon-2.$(SERVICE_DOMAIN):7650
            - name: NEMCON_DATA_FOLDER
              value: /var/lib/nemcon
            - name: NEMCON_SECURITY_CERTIFICATE
              value: /etc/nemcon/node.pem
            - name: NEMCON_SECURITY_PRIVATE_KEY
              value: /etc/nemcon/node.key
            - name: NEMCON_SECURITY_TRUST
              value: /etc/nemcon/ca.pem
            - name: NEMCON_SECURITY_SECRET_FILE
              value: /etc/nemcon/group.secret
            - name: NEMCON_HTTP_LISTEN
              value: 0.0.0.0:7660
            - name: NEMCON_HTTP_PROBES
              value: 0.0.0.0:7662
            # The heap gets half of the memory limit below, and network buffers and the JVM itself the rest. A quarter
            # of the heap is the budget for the group's state, so raise the limit to get a larger one.
            - name: NEMCON_JAVA_OPTS
              value: -XX:MaxRAMPercentage=50
            # For operators: kubectl exec nemcon-0 -- nemcon status
            - name: NEMCON_NODES
              value: nemcon-0.$(SERVICE_DOMAIN):7650,nemcon-1.$(SERVICE_DOMAIN):7650,nemcon-2.$(SERVICE_DOMAIN):7650
            - name: NEMCON_TRUST
              value: /etc/nemcon/ca.pem
            - name: NEMCON_SECRET_FILE
              value: /etc/nemcon/group.secret
          ports:
            - name: nemcon
              containerPort: 7650
            - name: http
              containerPort: 7660
            - name: probes
              containerPort: 7662
          startupProbe: # up to a minute until Java runs; the node may then read its log for as long as it takes
            httpGet:
              path: /livez
              port: probes
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe: # has a leader, and has caught up with it
            httpGet:
              path: /readyz
              port: probes
            timeoutSeconds: 5
          livenessProbe: # does not fail because others are missing
            httpGet:
              path: /livez
              port: probes
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: "1"
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/nemcon
            - name: keys
              mountPath: /etc/nemcon
              readOnly: true
      volumes:
        - name: keys
          secret:
            secretName: nemcon
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
